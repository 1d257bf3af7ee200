/** Power fencing as people and programs read it. */
package dev.holdfast.view.fence;
