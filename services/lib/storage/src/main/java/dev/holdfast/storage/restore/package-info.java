/** Makes files from a snapshot that a backup holds. */
package dev.holdfast.storage.restore;
