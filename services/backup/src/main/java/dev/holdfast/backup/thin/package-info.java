/** The target's own work, with rights that no node has: it removes old backups, and notes how much room is left. */
package dev.holdfast.backup.thin;
