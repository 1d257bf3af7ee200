/**
 * The target's copy of its repositories, in a bucket with locks or in a folder. No node runs any of this.
 *
 * <p>The copy has the target's layout. Each run ends with a {@code Manifest}, which lists the files that belong together. A file is
 * known by its checksum, so a fetch finds it among whatever else was written under its name.
 */
package dev.holdfast.backup.offsite;
