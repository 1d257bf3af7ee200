package dev.holdfast.core.plan;

import java.time.Duration;
import java.util.List;

/**
 * Balancing is on.
 *
 * @param unevenSince by the cluster's clock; null while the load is even
 * @param moves that clock, in seconds, at its last moves
 */
public record Balancing(BalancePolicy policy, Duration unevenSince, List<Long> moves) {

    public Balancing {
        moves = List.copyOf(moves);
    }
}
