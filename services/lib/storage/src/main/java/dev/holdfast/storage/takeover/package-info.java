/** The volumes of a node whose cluster is gone: which copy is the best, and how it becomes a live volume or a branch. */
@NullMarked
package dev.holdfast.storage.takeover;

import org.jspecify.annotations.NullMarked;
