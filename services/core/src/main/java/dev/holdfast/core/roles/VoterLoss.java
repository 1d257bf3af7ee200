package dev.holdfast.core.roles;

import java.time.Duration;

/**
 * A voter fell silent and was fenced, while the other voters went on.
 *
 * @param offset of its last heartbeat
 * @param gap the longest time that another voter got no acknowledgement
 * @param rehearsed whether the loss was announced as a rehearsal, and the node held every role
 */
public record VoterLoss(String node, long offset, Duration gap, boolean rehearsed) {}
