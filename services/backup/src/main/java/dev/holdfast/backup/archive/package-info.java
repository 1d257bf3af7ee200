/**
 * One guest's backups: what a backup holds, and how it is made, listed and restored.
 *
 * <p>A backup is a restic snapshot with the tag {@code holdfast}:
 * <pre>
 * /holdfast.json     what the backup holds: see Description
 * /guest.yaml        the guest's specification
 * /volume/manifest   a directory volume, as replication stores a snapshot
 * /volume/tree/
 * /volume/files/     or a ZFS volume, as the guest sees it
 * </pre>
 * Each zvol is a snapshot of its own, which the description and a tag name.
 *
 * <p>restic stores a snapshot also when it could not read all of its source, and no node may delete that. So the description says
 * how much there must be, and a snapshot with anything else is never opened. Whoever has the password can write anything into a
 * repository: all that is read from one is checked before it is used.
 */
package dev.holdfast.backup.archive;
