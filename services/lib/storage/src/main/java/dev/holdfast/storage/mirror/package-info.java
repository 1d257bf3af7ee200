/**
 * The mirror of a machine on its second node: a write log that completes the newest replica.
 *
 * <pre>
 * volumes/.mirror/GUEST/EPOCH-GENERATION/N           what was written from before snapshot N to before the next one
 * volumes/.mirror/GUEST/EPOCH-GENERATION/applied-E   the promotion of epoch E has replayed it
 * volumes/.mirror/GUEST/migration                    epoch of the last live migration that the live volume took part in
 * volumes/.mirror/GUEST/replayed                     epoch of the last promotion that added a log to its snapshot
 * </pre>
 *
 * A segment begins with a length up to which it was durable, and that length's complement. Changes follow, then zeros.
 */
package dev.holdfast.storage.mirror;
