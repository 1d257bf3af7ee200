package dev.holdfast.fencing.agent;

import dev.holdfast.core.fence.Power;

/**
 * What one run of an agent came to.
 *
 * @param power what it read, or says that it switched to
 * @param detail why the power is unknown, without secrets; empty if it is known
 */
public record AgentAnswer(Power power, String detail) {

    public static AgentAnswer of(Power power) {
        return new AgentAnswer(power, "");
    }

    public static AgentAnswer failed(String detail) {
        return new AgentAnswer(Power.UNKNOWN, detail);
    }
}
