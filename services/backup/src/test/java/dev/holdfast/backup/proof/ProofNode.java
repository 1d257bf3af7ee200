package dev.holdfast.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.archive.BackupSource;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Assumptions;

/** A node that proves a plain folder, as if a backup held it. */
final class ProofNode implements Prover.Host, BackupSource {

    static final String ID = "b".repeat(64);
    static final Instant DATA_AT = Instant.parse("2026-03-01T02:00:00Z");
    /** At the priority of the test itself, and with no more room than it needs. */
    static final Settings SETTINGS = new Settings(0, Settings.DEFAULT.toolPath(), 1 << 20, Duration.ofSeconds(2));

    final Path cluster;
    final Path proofs;
    /** What the backup holds. */
    final Path data;

    final List<ProcessHandle> entrusted = new CopyOnWriteArrayList<>();
    final List<ProcessHandle> takenBack = new CopyOnWriteArrayList<>();
    List<Archive.Listed> listed = List.of(new Archive.Listed(ID, DATA_AT, DATA_AT));
    Settings settings = SETTINGS;
    Progress progress = Progress.NONE;
    List<String> allowedPrograms;
    long spareMemory = 2L << 30;
    long room = 1 << 20;
    Restore restore = this::copyData;
    volatile String reasonToYield;
    private GuestSpec stored;

    /** Fills the copy's folder. */
    interface Restore {
        void into(Path folder) throws IOException, BackupException, InterruptedException;
    }

    ProofNode(Path folder) throws IOException {
        cluster = Files.createDirectories(folder.resolve("cluster"));
        proofs = cluster.resolve("a/volumes/.proofs");
        data = Files.createDirectories(folder.resolve("data"));
    }

    /** Whoever asks is skipped where no sandbox can be made. */
    static void assumeSandbox() throws IOException, InterruptedException {
        assumeTools();
        Assumptions.assumeTrue(
                run("unshare", "--map-root-user", "--net", "--pid", "--fork", "--mount-proc", "true") == 0,
                "this machine allows no namespaces");
    }

    static void assumeTools() {
        Assumptions.assumeTrue(
                SearchPath.of(SETTINGS.toolPath()).find("bwrap").isPresent(),
                "bubblewrap is not installed; infra/ci/prepare installs it (apt-get install bubblewrap)");
    }

    static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .directory(new File("/"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    static GuestSpec spec(String yaml) {
        return switch (GuestSpecFile.parse("guest.yaml", yaml)) {
            case GuestSpecReading.Accepted accepted -> accepted.spec();
            case GuestSpecReading.Refused refused ->
                throw new IllegalArgumentException(refused.problems().toString());
        };
    }

    /** A script that answers once it has made the file {@code ready}. */
    static GuestSpec script(String script, String moreYaml) {
        return spec("""
                name: shop
                port: 8080
                probe: {kind: command, command: [test, -e, "${volume}/ready"]}
                command:
                  - /bin/bash
                  - -c
                  - |
                """ + script.indent(4) + moreYaml);
    }

    Proof prove(GuestSpec spec) throws InterruptedException {
        return prove(spec, spec, ID, false);
    }

    Proof prove(GuestSpec inBackup, GuestSpec present, String backup, boolean older) throws InterruptedException {
        stored = inBackup;
        return prover().prove(this, present, "vault", backup, older, progress);
    }

    Prover prover() {
        return new Prover(proofs, this, settings);
    }

    /** The living processes of this node's copies. */
    List<ProcessIdentity> processes() {
        String marker = new Workspace(proofs, node()).marker();
        return ProcessTable.read().all().stream()
                .filter(entry -> Markers.valueOf(entry.pid(), Markers.PROOF).equals(Optional.of(marker)))
                .map(ProcessEntry::identity)
                .toList();
    }

    void assertNothingIsLeft() throws IOException {
        assertThat(processes()).isEmpty();
        assertThat(proofs).isEmptyDirectory();
        assertThat(Files.readString(Path.of("/proc/self/mountinfo"))).doesNotContain(proofs.toString());
        assertThat(takenBack).isEqualTo(entrusted);
    }

    void copyData(Path folder) throws IOException, InterruptedException {
        assertThat(run("cp", "-a", data + "/.", folder.toString())).isZero();
    }

    @Override
    public String node() {
        return "a";
    }

    @Override
    public Path holdfastLib() {
        return Path.of("/usr/lib/holdfast");
    }

    @Override
    public List<String> allowedPrograms() {
        return allowedPrograms;
    }

    @Override
    public List<Path> privateFolders() {
        return List.of(cluster);
    }

    @Override
    public long spareMemory() {
        return spareMemory;
    }

    @Override
    public Optional<String> reasonToYield() {
        return Optional.ofNullable(reasonToYield);
    }

    @Override
    public AutoCloseable entrust(ProcessHandle process) {
        entrusted.add(process);
        return () -> takenBack.add(process);
    }

    @Override
    public List<Archive.Listed> list() {
        return listed;
    }

    @Override
    public Archive.Contents open(String id) {
        return new Archive.Contents(id, stored, "clinic", "id", Map.of(), DATA_AT, 1, 1000, room);
    }

    @Override
    public void restore(Archive.Contents backup, Path folder, Progress heard)
            throws BackupException, InterruptedException {
        try {
            restore.into(folder);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A node in a process of its own: takes a folder and a script, and prints each step and the verdict. */
    public static void main(String[] args) throws IOException, InterruptedException {
        ProofNode node = new ProofNode(Path.of(args[0]));
        node.progress = (step, done, total) -> System.out.println(step);
        Proof proof = node.prove(script(args[1], "address: 10.77.0.50\n"));
        System.out.println(proof.verdict() + " " + proof.detail());
    }
}
