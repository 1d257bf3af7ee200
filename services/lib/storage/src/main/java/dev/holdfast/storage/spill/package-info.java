/**
 * Lists and maps whose size is up to a guest. Each holds a few pages in memory, and the rest in a temporary file without a name. So a
 * volume with a million names needs no more heap than one with ten thousand.
 *
 * <p>The files are read and written, not mapped: a page fault on a disk that hangs would stop every thread of the node at its next
 * safepoint. A failure of the disk is thrown as {@link java.io.UncheckedIOException}, which {@link
 * dev.holdfast.storage.spill.Spill#within} unwraps.
 */
@NullMarked
package dev.holdfast.storage.spill;

import org.jspecify.annotations.NullMarked;
