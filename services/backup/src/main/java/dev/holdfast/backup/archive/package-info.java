/** One guest's backups: what a backup holds, and how it is made, listed and restored. */
package dev.holdfast.backup.archive;
