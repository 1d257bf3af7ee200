package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.demo.ZfsPools;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A real raidz1 pool for each of three nodes, for all tests of a class; skips them where there is no ZFS. */
final class TestPools implements BeforeAllCallback, AfterAllCallback {

    private static final long DEVICE_BYTES = 256L * 1024 * 1024;

    private final long deviceBytes;
    private Path folder;
    private ZfsPools pools;

    TestPools() {
        this(DEVICE_BYTES);
    }

    TestPools(long deviceBytes) {
        this.deviceBytes = deviceBytes;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        NeedsZfs.orSkip();
        folder = Files.createTempDirectory("holdfast-pools");
        pools = new ZfsPools(folder, List.of("a", "b", "c"), deviceBytes);
        pools.create();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (pools == null) {
            return;
        }
        SharedMachines.end();
        assertThat(pools.destroy()).as("pools left").isEmpty();
        try (var paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** For what a test keeps beside the pools. */
    Path folder() {
        return folder;
    }

    ZfsPools pools() {
        return pools;
    }

    /** Runs a command; returns what it printed, line by line. */
    static List<String> run(String... command) throws IOException {
        return new ZfsCommand(Duration.ofSeconds(60)).run(List.of(command));
    }
}
