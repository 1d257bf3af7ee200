/**
 * What all parts of the scrub of a directory volume share: reading from the disk, and how far a pass is.
 *
 * <pre>
 * volumes/GUEST/scrub/stored, live   progress and result of the two passes
 * volumes/GUEST/scrub/DISK@BLOCK     a rotten block of a live disk, and what it should hold
 * volumes/GUEST/scrub-now            asks for both passes
 * </pre>
 */
package dev.holdfast.storage.scrub;
