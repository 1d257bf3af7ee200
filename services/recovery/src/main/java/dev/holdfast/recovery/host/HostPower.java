package dev.holdfast.recovery.host;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.lookup.Poller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads host.yaml and the UPS, and switches the host off before its battery ends. It runs as long as the process does, because
 * it must work without the log and without a lease.
 */
public final class HostPower implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostPower.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    /** A node that was stopped for longer no longer knows whether its host is on battery. */
    private static final Duration NOTE_COUNTS_FOR = Duration.ofMinutes(3);

    /**
     * What was found last.
     *
     * @param mistake in host.yaml; null for none
     * @param isLow whether the battery is nearly empty, by whichever sign
     */
    record Reading(HostFile allowed, String mistake, UpsReading ups, boolean isLow) {}

    private final NodeFolder folder;
    private final String bootId;
    private final Supplier<LowBattery.Log> log;
    private final Path note;
    private final UpsHistory history;
    private final LowBattery battery = new LowBattery();
    private final Poller<Reading> poller;
    private String ups;
    private boolean hasGoneOff;
    private volatile String failure;

    /** @param bootId of the host's present boot */
    public HostPower(String node, NodeFolder folder, String bootId, DecisionWatch watch) {
        this.folder = folder;
        this.bootId = bootId;
        this.log = () -> new LowBattery.Log(
                watch.nodes().getOrDefault(node, NodeState.absent(node)),
                watch.cluster().map(ClusterView::plans).orElse(Plans.NONE),
                watch.guests().values(),
                watch.updates());
        this.note = folder.run().resolve("ups-status");
        this.history = new UpsHistory(recall());
        this.poller = new Poller<>("host-power", EVERY, null, this::lookOrKeep);
    }

    /** Null before the first look is over. */
    Reading newest() {
        return poller.newest();
    }

    /** Why the host did not go off by itself; null unless that has failed on this battery. */
    String failure() {
        return failure;
    }

    /** One failure must not end the watch. */
    private Reading lookOrKeep(Reading before) throws InterruptedException {
        try {
            return look();
        } catch (RuntimeException failed) {
            LOG.warn("The UPS of this host cannot be judged: {}", failed.toString());
            return before;
        }
    }

    /** A file with a mistake allows nothing, but the UPS that it named before is still watched. */
    private Reading look() throws InterruptedException {
        HostFile allowed = HostFile.NONE;
        String mistake = null;
        try {
            allowed = HostFile.read(folder.hostYaml());
            ups = allowed.ups();
        } catch (IllegalArgumentException unusable) {
            mistake = unusable.getMessage();
        }
        UpsHistory.Memory before = history.memory();
        UpsReading reading = history.judge(ups == null ? UpsReading.NONE : UpsReading.ask(ups), now());
        Optional<String> why = battery.judge(reading, log.get(), now());
        if (!battery.isLow()) {
            hasGoneOff = false;
            failure = null;
        } else if (why.isPresent() && !hasGoneOff && allowed.poweroff() != null) {
            hasGoneOff = true;
            goOff(allowed.poweroff(), why.get());
        }
        if (!history.memory().equals(before) || reading.status().isOnBattery()) {
            remember(history.memory());
        }
        return new Reading(allowed, mistake, reading, battery.isLow());
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }

    private void goOff(String line, String why) {
        LOG.warn("This host goes off: its UPS is nearly empty, and {}", why);
        try {
            new HostCommand(line, folder.logs().resolve("host.log"))
                    .endHost(true)
                    .thenAccept(this::ended);
        } catch (IOException failed) {
            ended(failed.getMessage());
        }
    }

    private void ended(String why) {
        if (why != null) {
            LOG.warn("This host did not go off: {}", why);
        }
        failure = why;
    }

    private UpsHistory.Memory recall() {
        try {
            String[] words = Files.readString(note).split(" ");
            boolean isRecent = Files.getLastModifiedTime(note)
                    .toInstant()
                    .isAfter(Instant.now().minus(NOTE_COUNTS_FOR));
            return words.length == 3 && words[0].equals(bootId)
                    ? new UpsHistory.Memory(
                            isRecent ? UpsStatus.valueOf(words[1]) : UpsStatus.NONE, Boolean.parseBoolean(words[2]))
                    : UpsHistory.Memory.AT_BOOT;
        } catch (IOException | IllegalArgumentException none) {
            return UpsHistory.Memory.AT_BOOT;
        }
    }

    private void remember(UpsHistory.Memory memory) {
        try {
            AtomicFile.replace(note, bootId + " " + memory.status().name() + " " + memory.heedsOrders());
        } catch (IOException failed) {
            LOG.warn("The status of the UPS cannot be noted: {}", failed.toString());
        }
    }

    @Override
    public void close() {
        poller.close();
    }
}
