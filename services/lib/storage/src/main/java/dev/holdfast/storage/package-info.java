/**
 * Keeps volumes, their snapshots and replicas, in directories or on ZFS. In go requests to take, send, receive or
 * promote a snapshot. Out come increments, and volumes that a guest can run on.
 */
package dev.holdfast.storage;
