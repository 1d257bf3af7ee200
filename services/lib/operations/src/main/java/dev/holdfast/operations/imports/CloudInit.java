package dev.holdfast.operations.imports;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The disc from which cloud-init sets up a cloud image (its data source NoCloud).
 *
 * @param keys public ssh keys of the image's default user
 * @param address with its prefix length; null for DHCP
 * @param gateway null for none
 * @param nameServer null for the gateway
 * @param installsAgent whether the first boot installs qemu-guest-agent, which cloud images lack
 */
public record CloudInit(
        String guest, List<String> keys, String address, String gateway, String nameServer, boolean installsAgent)
        implements Part {

    static final String FILE = "cloud-init.iso";
    static final String HEADER = "#cloud-config\n";
    static final String AGENT = "qemu-guest-agent";
    private static final String PROGRAM = "genisoimage";
    private static final Pattern KEY = Pattern.compile("(ssh-|ecdsa-|sk-)\\S+\\s+AAAA[A-Za-z0-9+/=]+(\\s.*)?");
    private static final String IPV4 = "((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)";

    public CloudInit {
        keys = List.copyOf(keys);
        if (address != null && !address.matches(IPV4 + "/([12]?\\d|3[0-2])")) {
            throw Failure.badInput("--address " + address
                    + " must be an IPv4 address with its prefix length, for example 10.0.0.7/24");
        }
        for (String other :
                Stream.of(gateway, nameServer).filter(Objects::nonNull).toList()) {
            if (address == null || !other.matches(IPV4)) {
                throw Failure.badInput(
                        "'" + other + "': --gateway and --dns take an IPv4 address, and need --address and --bridge");
            }
        }
        requireProgram();
    }

    CloudInit withAgent() {
        return new CloudInit(guest, keys, address, gateway, nameServer, true);
    }

    /** No line of the file is quoted: it may be a private key. */
    public static List<String> keysIn(Path file) {
        List<String> keys = TextFile.read(file)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        if (keys.isEmpty() || !keys.stream().allMatch(KEY.asMatchPredicate())) {
            throw Failure.badInput(
                    "--ssh-key " + file + " must hold public keys, one a line, as ~/.ssh/id_ed25519.pub does");
        }
        return keys;
    }

    @Override
    public String target() {
        return FILE;
    }

    @Override
    public String identity() {
        return UUID.nameUUIDFromBytes(toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    @Override
    public long bytes() {
        return 1 << 20;
    }

    @Override
    public void bring(Path to, LongConsumer done) {
        write(to, Map.of());
        done.accept(bytes());
    }

    /**
     * A copy keeps its original's /etc/machine-id, from which systemd-networkd derives its name for DHCP. So it would get the original's
     * address, unless it asks by its own MAC.
     */
    void writeForCopy(Path to, String mac) {
        Map<String, ?> card = Map.of("match", Map.of("macaddress", mac), "dhcp4", true, "dhcp-identifier", "mac");
        write(to, Map.of("network-config", json(Map.of("version", 2, "ethernets", Map.of("eth0", card)))));
    }

    /** Its files are YAML, of which JSON is a form. */
    private void write(Path to, Map<String, String> withDhcp) {
        Map<String, String> files = new HashMap<>(withDhcp);
        files.put("user-data", HEADER + json(userData()));
        if (address != null) {
            files.put("network-config", json(Map.of("version", 1, "config", List.of(card()))));
        }
        writeDisc(to, guest, identity(), files);
    }

    private static String json(Map<String, ?> fields) {
        return new ObjectMapper().valueToTree(fields).toString();
    }

    static void requireProgram() {
        if (!SearchPath.here().has(PROGRAM)) {
            throw Failure.failed("genisoimage is not installed. Run: apt-get install genisoimage");
        }
    }

    /** @param files by name, beside meta-data */
    static void writeDisc(Path to, String guest, String instance, Map<String, String> files) {
        Path folder = to.resolveSibling("cloud-init");
        try {
            Files.createDirectories(folder);
            Files.writeString(
                    folder.resolve("meta-data"), json(Map.of("instance-id", instance, "local-hostname", guest)));
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
            }
            Tool.Result made = Tool.run(List.of(
                    PROGRAM,
                    "-quiet",
                    "-volid",
                    "cidata",
                    "-joliet",
                    "-rock",
                    "-output",
                    to.toString(),
                    folder.toString()));
            if (made.status() != 0) {
                throw new IOException(made.said());
            }
        } catch (IOException failed) {
            throw Failure.failed("cannot make the disc for cloud-init: " + Reason.of(failed), failed);
        } finally {
            FileTree.discard(folder);
        }
    }

    /** The package's service is started by its device at a boot, but not when it is installed. */
    private Map<String, Object> userData() {
        Map<String, Object> data = new TreeMap<>(Map.of("ssh_authorized_keys", keys));
        if (installsAgent) {
            data.put("package_update", true);
            data.put("packages", List.of(AGENT));
            data.put("runcmd", List.of(List.of("systemctl", "start", AGENT)));
        }
        return data;
    }

    private Map<String, Object> card() {
        Map<String, Object> subnet = new HashMap<>(Map.of("type", "static", "address", address));
        Optional.ofNullable(gateway).ifPresent(via -> subnet.put("gateway", via));
        Optional.ofNullable(nameServer == null ? gateway : nameServer)
                .ifPresent(server -> subnet.put("dns_nameservers", List.of(server)));
        return Map.of(
                "type",
                "physical",
                "name",
                "eth0",
                "mac_address",
                MachineProgram.defaultMac(guest, 0),
                "subnets",
                List.of(subnet));
    }
}
