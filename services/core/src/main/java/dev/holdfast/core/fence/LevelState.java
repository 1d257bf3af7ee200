package dev.holdfast.core.fence;

import dev.holdfast.core.state.Sorted;
import java.util.Map;

/**
 * What is known of one level of a node (F10).
 *
 * @param digest digest of the settings for which this holds
 * @param proof how it is known to cut this node
 * @param reason why it is tested, or why not
 * @param readings the newest reading, by the node that made it
 */
public record LevelState(String digest, LevelProof proof, String reason, Map<String, LevelReading> readings) {

    public LevelState {
        readings = Sorted.map(readings);
    }
}
