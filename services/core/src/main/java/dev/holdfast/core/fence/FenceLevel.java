package dev.holdfast.core.fence;

import dev.holdfast.core.state.Sorted;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * One way to cut the power of a node.
 *
 * @param name its name among the levels of that node
 * @param agent the fence agent, such as fence_ipmilan; never a path
 * @param options options of the agent, without secrets
 * @param secrets by option of the agent, the name of a secret that each node keeps in security/fencing
 * @param outlets outlets that are each switched and read in a run of their own; empty if the device has none
 * @param timeout time limit of one run of the agent
 */
public record FenceLevel(
        String name, String agent, Map<String, String> options, Map<String, String> secrets, List<String> outlets,
        Duration timeout) {

    public FenceLevel {
        options = Sorted.map(options);
        secrets = Sorted.map(secrets);
        outlets = List.copyOf(outlets);
    }

    /** The longest that a cut by this level may take: "status", "off" and "status" of each outlet, one after the other. */
    public Duration longestCut() {
        return timeout.multipliedBy(3L * Math.max(1, outlets.size()));
    }

    /** SHA-256, in hexadecimal digits, of all that decides which machine is switched: agent, options and outlets. */
    public String digest() {
        StringBuilder text = new StringBuilder(agent);
        options.forEach((option, value) -> text.append('\n').append(option).append('=').append(value));
        outlets.forEach(outlet -> text.append("\n\n").append(outlet));
        try {
            byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException missing) {
            throw new AssertionError("every JDK has SHA-256", missing);
        }
    }
}
