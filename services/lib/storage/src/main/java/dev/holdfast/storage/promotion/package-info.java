/** Promotes, supersedes and erases volumes, only when nothing uses them. */
package dev.holdfast.storage.promotion;
