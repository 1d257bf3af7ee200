/** Where backups go: the file that names a target, and what a node asks the target itself. */
package dev.holdfast.backup.remote;
