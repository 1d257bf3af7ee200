package dev.holdfast.core.event;

import dev.holdfast.core.message.Position;
import dev.holdfast.core.reason.StoredReason;
import java.util.List;

/**
 * Why something was decided.
 *
 * @param input the record whose consumption completed the decision
 * @param logOffset newest offset of the heartbeat log consumed by then: the decision's time; -1 for none
 * @param evidence what the witnesses proved; empty where the rule needs none
 * @param reason of the event's sentence; null if the rules composed none, and before rules 4
 */
public record Cause(Rule rule, Position input, long logOffset, List<Evidence> evidence, StoredReason reason) {

    public Cause {
        evidence = List.copyOf(evidence);
    }

    /** One without a reason. */
    public Cause(Rule rule, Position input, long logOffset, List<Evidence> evidence) {
        this(rule, input, logOffset, evidence, null);
    }
}
