package dev.holdfast.core.promise;

import java.util.List;

/**
 * The network paths from one guard to a voter's guard.
 *
 * @param working on how many of its addresses that guard answers
 * @param lost its addresses that have answered before, and do not now
 */
public record PeerPaths(int working, List<String> lost) {
    public PeerPaths {
        lost = List.copyOf(lost);
    }
}
