/** What the log knows of backups and of their proofs. */
package dev.holdfast.core.backup;
