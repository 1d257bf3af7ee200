package dev.holdfast.backup.work;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.spec.GuestSpecText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * What a worker is to do. Without an order it only removes what is left of proofs.
 *
 * @param folder the node's folder
 * @param spec the guest as the log has it
 */
public record WorkerJob(String folder, String node, Spec spec, BackupOrder order, Prove prove) {

    /**
     * A guest's specification.
     *
     * @param command the one in the text, which is accepted whatever a new one must not be
     */
    public record Spec(String guest, String yaml, List<String> command) {

        static Spec of(GuestSpec spec) {
            return new Spec(spec.name(), GuestSpecText.yaml(spec), spec.command());
        }

        public GuestSpec parsed() throws IOException {
            if (GuestSpecFile.parse(guest, yaml, command) instanceof GuestSpecReading.Accepted(GuestSpec spec)) {
                return spec;
            }
            throw new IOException(
                    "This release does not accept the guest's specification. Check it: holdfast guest show " + guest);
        }
    }

    /**
     * What a proof needs.
     *
     * @param reservedBytes see {@link SpareMemory#reserved}
     * @param allowedPrograms null for any
     */
    record Prove(long reservedBytes, String holdfastLib, List<String> allowedPrograms) {}

    /** Where restic works, for backups and proofs. */
    public static Path resticWork(NodeFolder node) {
        return node.root().resolve("backup").resolve("work");
    }

    /** Where a node restores the copies for its proofs. */
    public static Path proofs(NodeFolder node) {
        return node.volumes().resolve(".proofs");
    }
}
