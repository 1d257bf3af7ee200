/** Sets up targets, asks for backups and proofs, lists backups and thins them out. */
package dev.holdfast.operations.backup;
