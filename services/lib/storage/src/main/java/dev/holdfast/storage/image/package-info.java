/**
 * The disks of machines in the snapshots of a directory volume. Time and memory follow what changed, not a disk's size.
 *
 * <pre>
 * images/&lt;disk&gt;/&lt;page&gt;/data    slots of 64 KiB, shared by all snapshots
 * images/&lt;disk&gt;/&lt;page&gt;/&lt;id&gt;    one index for each state of that page of 64 MiB, and its copy &lt;id&gt;.spare
 * standby/&lt;disk&gt;/raw, pages    the newest replica as a plain file, and the id of each page in it
 * </pre>
 *
 * <p>A manifest names the ids of a disk's pages. A slot is written only while no index names it, and data and indexes are synced
 * before the manifest, so a power cut damages no snapshot. What no manifest names is swept before the next write.
 *
 * <p>A block gets a random version when its bytes differ from the stored ones, and increments compare versions. Its CRC-32C only
 * finds damage, and a good copy with which a scrub heals a damaged slot in place. It never decides that a block is unchanged.
 */
package dev.holdfast.storage.image;
