/** Makes the node of this host a new cluster with one voter, when the other hosts are lost. */
@NullMarked
package dev.holdfast.setup.takeover;

import org.jspecify.annotations.NullMarked;
