package dev.holdfast.core.fence;

import dev.holdfast.core.state.Sorted;
import java.util.Map;

/**
 * What the log knows about the power of a node.
 *
 * @param cut the open order; null if there is none
 * @param levels its levels, by name
 * @param test the test under way; null if there is none
 */
public record NodeFencing(CutOrder cut, Map<String, LevelState> levels, FenceTest test) {

    public NodeFencing {
        levels = Sorted.map(levels);
    }
}
