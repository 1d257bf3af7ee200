/** Gets guests and files back from backups. See docs/restoring.md. */
package dev.holdfast.operations.restore;
