package dev.holdfast.node.backup;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.recovery.spec.GuestSpecFile;
import dev.holdfast.recovery.spec.GuestSpecReading;
import dev.holdfast.recovery.spec.GuestSpecText;
import dev.holdfast.replication.volume.ReadableSnapshot;
import dev.holdfast.replication.volume.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * What a worker is to do. Without an order it only removes what is left of proofs.
 *
 * @param folder the node's folder
 * @param spec the guest as the log has it
 * @param make null unless the order is to make a backup
 * @param prove null if it is
 */
record WorkerJob(String folder, String node, Spec spec, BackupOrder order, Make make, Prove prove) {

    /**
     * A guest's specification.
     *
     * @param command the one in the text, which is accepted whatever a new one must not be
     */
    record Spec(String guest, String yaml, List<String> command) {

        static Spec of(GuestSpec spec) {
            return new Spec(spec.name(), GuestSpecText.yaml(spec), spec.command());
        }

        GuestSpec parsed() throws IOException {
            if (GuestSpecFile.parse(guest, yaml, command) instanceof GuestSpecReading.Accepted(GuestSpec spec)) {
                return spec;
            }
            throw new IOException("This release does not accept the guest's specification. Check it: holdfast guest show " + guest);
        }
    }

    /** What a backup needs. */
    record Make(String cluster, String clusterId, Map<String, String> nodeAddresses, Instant dataAt, Replica replica) {}

    /**
     * What a proof needs.
     *
     * @param reservedBytes see {@link SpareMemory#reserved}
     * @param allowedPrograms null for any
     */
    record Prove(long reservedBytes, String holdfastLib, List<String> allowedPrograms) {}

    /**
     * A replica that the node holds open.
     *
     * @param files null if the storage does not count them
     */
    record Replica(Snapshot state, long bytes, Integer files, ReadableSnapshot.Layout layout, String folder, Map<String, String> devices) {

        static Replica of(ReadableSnapshot open) {
            StoredSnapshot stored = open.snapshot();
            Map<String, String> devices = new TreeMap<>();
            open.devices().forEach((name, device) -> devices.put(name, device.toString()));
            Integer files = stored.files().isPresent() ? stored.files().getAsInt() : null;
            return new Replica(stored.snapshot(), stored.bytes(), files, open.layout(), open.folder().toString(), devices);
        }

        ReadableSnapshot lent() {
            Map<String, Path> paths = new TreeMap<>();
            devices.forEach((name, device) -> paths.put(name, Path.of(device)));
            StoredSnapshot stored = new StoredSnapshot(state, bytes, files == null ? OptionalInt.empty() : OptionalInt.of(files));
            return new Lent(stored, layout, Path.of(folder), paths);
        }
    }

    /** The node checks that it stayed intact, and releases it. */
    private record Lent(StoredSnapshot snapshot, Layout layout, Path folder, Map<String, Path> devices) implements ReadableSnapshot {

        @Override
        public void close() {}
    }

    /** Where a node restores the copies for its proofs. */
    static Path proofs(NodeFolder node) {
        return node.volumes().resolve(".proofs");
    }
}
