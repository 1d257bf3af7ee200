package dev.holdfast.operations.imports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.operations.guest.FixedHardware;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Gives the copy of a cloud image its own disc for cloud-init. That program binds the network to the MAC, and sets it up again only
 * for a new instance id. With the original's disc, the copy's card would stay down.
 */
public final class CloudInitOfCopy {

    /** Far above the discs that {@link CloudInit} makes. */
    private static final long LARGEST_DISC = 16L << 20;

    private static final ObjectMapper JSON = new ObjectMapper();

    private CloudInitOfCopy() {}

    /** Whether the guest has such a disc in a drive. */
    public static boolean isNeeded(GuestSpec copy) {
        return copy.machine() != null
                && copy.machine().disks().stream().anyMatch(disk -> disk.file().equals(CloudInit.FILE));
    }

    /**
     * Replaces the disc in the copy's volume. If that fails, the old one stays: the copy's data is of use without a network too.
     *
     * @return a note for the person
     */
    public static String renew(Path volume, GuestSpec copy) {
        Path disc = volume.resolve(CloudInit.FILE);
        try {
            Path work = Files.createTempDirectory("holdfast-cloud-init");
            try {
                Path made = work.resolve(CloudInit.FILE);
                if (copy.machine().network().isEmpty()) {
                    settings(disc, copy).bring(made, _ -> {});
                } else {
                    String mac = copy.machine().network().getFirst().mac();
                    settings(disc, copy).writeForCopy(made, mac == null ? FixedHardware.defaultMac(copy, 0) : mac);
                }
                Path beside =
                        Files.copy(made, volume.resolve(CloudInit.FILE + ".new"), StandardCopyOption.REPLACE_EXISTING);
                Files.move(beside, disc, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                FileTree.discard(work);
            }
            return "At its first boot, cloud-init gives the copy its own host name, ssh host keys and address.";
        } catch (IOException | Failure failed) {
            return "The copy keeps the original's disc for cloud-init, so its network may stay down: "
                    + Reason.of(failed);
        }
    }

    /** The keys, the prefix length, the gateway and the name server stay. */
    private static CloudInit settings(Path disc, GuestSpec copy) throws IOException {
        if (!Files.isRegularFile(disc, LinkOption.NOFOLLOW_LINKS) || Files.size(disc) > LARGEST_DISC) {
            throw foreign();
        }
        String userData = read(disc, "user-data");
        if (!userData.startsWith(CloudInit.HEADER + "{")) {
            throw foreign();
        }
        JsonNode user = JSON.readTree(userData.substring(CloudInit.HEADER.length()));
        List<String> keys = user.path("ssh_authorized_keys")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        JsonNode subnet = JSON.readTree(read(disc, "network-config")).at("/config/0/subnets/0");
        if (subnet.isMissingNode()) {
            return new CloudInit(copy.name(), keys, null, null, null, user.has("packages"));
        }
        return new CloudInit(
                copy.name(),
                keys,
                copy.address() + subnet.path("address").asText().replaceFirst("[^/]*", ""),
                subnet.path("gateway").textValue(),
                subnet.at("/dns_nameservers/0").textValue(),
                user.has("packages"));
    }

    /** Empty if the disc has no such file. */
    private static String read(Path disc, String file) throws IOException {
        Tool.Result read = Tool.run(List.of("isoinfo", "-R", "-i", disc.toString(), "-x", "/" + file));
        if (read.status() != 0) {
            throw foreign();
        }
        return read.output();
    }

    private static IOException foreign() {
        return new IOException("'guest create' did not make it");
    }
}
