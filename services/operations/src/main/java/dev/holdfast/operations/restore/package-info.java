/** Gets guests and files back from backups. See docs/restoring.md and docs/disaster.md. */
package dev.holdfast.operations.restore;
