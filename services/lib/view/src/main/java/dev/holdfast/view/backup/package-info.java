/** What people and programs are shown of backups and their proofs. */
package dev.holdfast.view.backup;
