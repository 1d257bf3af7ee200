package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsCapabilities;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica to itself: tools that go by {@code com.sun:auto-snapshot} take no snapshots of it, and its block devices
 * are not shown to the system, which would look for partitions on them. A live volume is a clone and gets none of this.
 */
final class ReplicaProperties {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaProperties.class);

    private static final String DEVICES = "volmode";

    private final Zfs zfs;
    private final Map<String, String> wanted = new LinkedHashMap<>();

    ReplicaProperties(Zfs zfs, ZfsCapabilities can) {
        this.zfs = zfs;
        wanted.put("com.sun:auto-snapshot", "false");
        if (can.deviceModes()) {
            wanted.put(DEVICES, "none");
        }
    }

    /** Sets what is not set. A replica without them is as good: a failure is only logged, and the next start tries again. */
    void set(String replica) {
        try {
            for (Map.Entry<String, String> property : wanted.entrySet()) {
                set(replica, property.getKey(), property.getValue());
            }
        } catch (IOException failed) {
            LOG.warn("other tools may take snapshots of {}: {}", replica, failed.getMessage());
        }
    }

    private void set(String replica, String property, String value) throws IOException {
        List<String> command = new ArrayList<>(List.of("zfs", "set", property + "=" + value));
        int words = command.size();
        zfs.run(List.of("zfs", "list", "-H", "-r", "-t", "filesystem,volume", "-o", "name," + property, replica)).stream()
                .map(line -> line.split("\t"))
                .filter(fields -> !fields[1].equals(value))
                .forEach(fields -> command.add(fields[0]));
        if (command.size() > words) {
            zfs.run(command);
        }
    }

    /** Shows block devices again, in what is no replica any more and kept for people to look at. */
    void showDevices(String dataset) throws IOException {
        if (wanted.containsKey(DEVICES)) {
            zfs.run(List.of("zfs", "inherit", "-r", DEVICES, dataset));
        }
    }
}
