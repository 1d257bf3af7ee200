package dev.holdfast.core.fence;

import java.util.Set;

/** What is known of fence agents by their names, from the sources of fence-agents 4.12. */
public final class AgentFamily {

    /** One program under several names. */
    private static final Set<String> IPMI = Set.of(
            "fence_ipmilan", "fence_ipmilanplus", "fence_idrac", "fence_ilo3", "fence_ilo4", "fence_ilo5", "fence_imm");

    private AgentFamily() {}

    /** Whether it reaches a BMC with ipmitool. */
    public static boolean isIpmi(String agent) {
        return IPMI.contains(agent);
    }

    /** Whether it says "off" only if the device does (F8). Others take every answer but "on" for off. */
    public static boolean tellsOff(String agent) {
        return isIpmi(agent) || "fence_redfish".equals(agent) || "fence_pve".equals(agent);
    }
}
