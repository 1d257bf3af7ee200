/**
 * What the log knows of the copies of a volume on other nodes: a mirror, the live migration that builds on one, and an
 * earlier copy. What may be deleted is in {@code core.safety}.
 */
package dev.holdfast.core.copy;
