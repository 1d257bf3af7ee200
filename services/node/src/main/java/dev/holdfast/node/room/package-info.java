/**
 * Whether the disks of a node work and have room. In go its folders and its ZFS dataset. Out comes the health that its heartbeats
 * carry: size and use, a fault, which disks fill, and what takes their room.
 */
package dev.holdfast.node.room;
