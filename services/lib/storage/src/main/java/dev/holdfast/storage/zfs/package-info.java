/**
 * Volumes of guests on ZFS, over the {@code zfs} and {@code zpool} commands. Knows nothing of Kafka.
 *
 * <h2>How a volume is kept</h2>
 * <pre>
 * &lt;dataset&gt;/&lt;guest&gt;                read-only, mounted nowhere; carries what is known of the guest
 * &lt;dataset&gt;/&lt;guest&gt;/live           the guest's files, mounted at &lt;mounts&gt;/&lt;guest&gt;/live
 * &lt;dataset&gt;/&lt;guest&gt;/replica        what is received; never mounted
 * &lt;dataset&gt;/&lt;guest&gt;/incoming       a full copy that is not complete
 * &lt;dataset&gt;/&lt;guest&gt;/prepared       a clone made ahead of a promotion
 * &lt;dataset&gt;/&lt;guest&gt;/branch-&lt;n&gt;     snapshots that the replica's history left behind; goes with the last of them
 * &lt;dataset&gt;/&lt;guest&gt;/aside-&lt;name&gt;   a superseded live, kept, mounted read-only at &lt;mounts&gt;/&lt;guest&gt;/aside/&lt;name&gt;
 * &lt;dataset&gt;/deleting:&lt;guest&gt;      all of a removed guest, while it is destroyed
 * &lt;dataset&gt;/backup:&lt;guest&gt;:&lt;n&gt;     a clone that a backup reads, read-only below &lt;mounts&gt;.backup
 * </pre>
 * A snapshot is named {@code hf-<epoch>-<sequence>} and is known by its GUID, which is the same wherever it was received
 * and never that of another one: a name alone proves nothing. It is complete once the property
 * {@code holdfast:snapshot} is set on it, with everything of its identity that ZFS does not keep; that is the last step
 * of taking and of receiving one. Whichever dataset holds a complete snapshot, it can be promoted and built on.
 *
 * <h2>Whose history it is</h2>
 * ZFS receives an increment only into the dataset that holds the base as its newest snapshot. So where the base lies
 * elsewhere (in a superseded live, or below a snapshot of an owner that is none any more), a clone of it takes over the
 * history up to there ({@code zfs promote}) and becomes the replica; what lies beyond it stays as a clone of that.
 * What somebody wrote is not rolled back, nothing is received by force, and no destroy is recursive, but that of a
 * removed guest whose data a person wants deleted.
 *
 * <p>Snapshots that another tool has taken of the replica beyond the base are no history: the replica is taken back to the
 * base if nothing was written since and nobody uses them. Otherwise each increment would leave another branch.
 *
 * <h2>Properties</h2>
 * On the guest: {@code holdfast:common} (node=GUID of the newest snapshot that node is known to hold) and
 * {@code holdfast:receiving} (GUID and identity of what is being received, set before its first byte). On live:
 * {@code holdfast:origin} (the promotion that made it). On an aside: {@code holdfast:aside} (divergent bytes, since
 * when). On a replica {@code com.sun:auto-snapshot} and {@code volmode}, so that others leave it alone. Holds:
 * {@code holdfast:sending} while a snapshot is sent, built on or backed up, {@code holdfast:common-<node>}.
 *
 * <p>Where ZFS has bookmarks, whatever was sent leaves one of its own name, and an increment can build on that when the
 * snapshot itself was destroyed. Only the source needs no more of a base; the target has to have all of it.
 *
 * <h2>Children</h2>
 * Datasets below live, file systems and block devices, belong to the volume: they are taken in the same moment
 * ({@code zfs snapshot -r}), sent one behind the other, cloned, promoted, mounted and set aside with it. The snapshot of
 * the volume's own dataset names those of its children by path and GUID ({@code holdfast:children}); it is complete only
 * while all of them are here, and is the first to go when it gets old. Replication streams ({@code send -R}) are not
 * used: they carry mount points and every property along, and what is received of one that was cut cannot be told.
 *
 * <h2>Limits</h2>
 * An encrypted dataset is sent raw or not at all. Where it is promoted its key has to be there: it is looked for when a
 * replica arrives, and again before a promotion changes anything. A volume with children that was cut on its way begins
 * anew. Pages written through a memory map and not synced are brought to ZFS just before the guest stands still, not while
 * it does: as after a power cut.
 */
package dev.holdfast.storage.zfs;
