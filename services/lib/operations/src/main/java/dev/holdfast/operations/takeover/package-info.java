/** What a takeover does with the guests: finds their data, checks that the old hosts are silent, and declares them anew. */
@NullMarked
package dev.holdfast.operations.takeover;

import org.jspecify.annotations.NullMarked;
