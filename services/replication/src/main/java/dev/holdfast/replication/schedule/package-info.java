/** Decides when the snapshots of one run are taken. It does no I/O. */
package dev.holdfast.replication.schedule;
