/** What a node keeps on its disk for a takeover, and the notice by which old hosts learn of one. */
@NullMarked
package dev.holdfast.cluster.takeover;

import org.jspecify.annotations.NullMarked;
