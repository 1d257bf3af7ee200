/** Gives access control to a cluster that was made without. */
package dev.holdfast.setup.closing;
