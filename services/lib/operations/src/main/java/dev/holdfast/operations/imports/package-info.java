/**
 * Brings machines and data folders from elsewhere: readers of what describes them, the conversion of their disks, and the guest
 * file that comes out. A source is only ever read.
 *
 * <p>Files may come from strangers. So every image is opened under the format that its description or name says, never under one
 * guessed from its content; an image that points to other files is refused; XML has no external entities; and whatever can be
 * large has a limit.
 */
package dev.holdfast.operations.imports;
