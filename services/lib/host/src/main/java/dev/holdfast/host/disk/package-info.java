/** Whether a disk answers. The node and its guard both ask. */
package dev.holdfast.host.disk;
