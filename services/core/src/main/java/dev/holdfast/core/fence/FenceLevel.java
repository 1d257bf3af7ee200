package dev.holdfast.core.fence;

import dev.holdfast.core.sorted.Sorted;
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
        String name,
        String agent,
        Map<String, String> options,
        Map<String, String> secrets,
        List<String> outlets,
        Duration timeout) {

    public FenceLevel {
        options = Sorted.map(options);
        secrets = Sorted.map(secrets);
        outlets = List.copyOf(outlets);
    }

    /** The address of its device, with the port if one is set; the name of the agent if the options name none. */
    public String address() {
        String host = options.getOrDefault("ip", options.get("ipaddr"));
        return host == null ? agent : host + (options.containsKey("ipport") ? ":" + options.get("ipport") : "");
    }

    /** Its outlets, also if the one is given as an option; empty if the device has none. */
    public List<String> plugs() {
        String plug = options.getOrDefault("plug", options.get("port"));
        return plug == null || !outlets.isEmpty() ? outlets : List.of(plug);
    }

    /** What it switches, for people: "outlet 4 of 10.77.9.20". */
    public String device() {
        return plugs().isEmpty()
                ? "the BMC at " + address()
                : "outlet " + String.join(" or ", plugs()) + " of " + address();
    }

    /** SHA-256, in hexadecimal digits, of all that decides which machine is switched: agent, options and outlets. */
    public String digest() {
        StringBuilder text = new StringBuilder(agent);
        options.forEach(
                (option, value) -> text.append('\n').append(option).append('=').append(value));
        outlets.forEach(outlet -> text.append("\n\n").append(outlet));
        try {
            byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException missing) {
            throw new AssertionError("every JDK has SHA-256", missing);
        }
    }
}
