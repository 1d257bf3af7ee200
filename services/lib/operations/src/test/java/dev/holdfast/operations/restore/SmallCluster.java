package dev.holdfast.operations.restore;

import dev.holdfast.backup.archive.Archive;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Observation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.operations.guest.RemovedGuest;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Nodes a, b and c that do at once what is asked. Guests run on a, which has real volumes. */
public final class SmallCluster implements RestoreCluster {

    static final List<String> NODES = List.of("a", "b", "c");
    static final ClusterConfig CONFIG = new ClusterConfig(
            "new", "A".repeat(22), new Net("127.80"), NODES, "fast", Optional.empty(), Optional.empty());
    private static final Incarnation LIFE = new Incarnation(1, 1);

    final TargetNode node;
    final VolumeDriver driver;
    final StringWriter said = new StringWriter();
    /** The nodes that get a replica when one is asked for. */
    final List<String> reached = new ArrayList<>(List.of("b", "c"));
    /** Runs before and after each change that a command asks for. */
    Runnable atChange = () -> {};

    final Map<String, RemovedGuest> removed = new HashMap<>();
    int fetches;

    boolean hasOlderSchemas;
    private ClusterState state = ClusterState.EMPTY;

    SmallCluster(Path volumes) throws IOException {
        node = new TargetNode("a", volumes, Optional.empty());
        driver = DirectoryDriver.open(volumes);
        apply(new ClusterEvent.SettingsApplied(new ClusterSettings(
                1, "cluster", "topic", NODES, Timing.DEFAULT, Duration.ofSeconds(180), 3, "nightshift", "")));
        for (String name : NODES) {
            apply(new NodeEvent.NodeJoined(
                    name,
                    LIFE,
                    null,
                    new Heartbeat(
                            name,
                            "topic",
                            LIFE,
                            "boot",
                            1,
                            Map.of(),
                            0,
                            0,
                            Duration.ZERO,
                            Duration.ofSeconds(10),
                            Duration.ofSeconds(5),
                            "process",
                            1,
                            Map.of(),
                            null),
                    NODES.indexOf(name)));
        }
    }

    public static GuestSpec spec(String yaml) {
        GuestSpecReading reading = GuestSpecFile.parse("test", yaml);
        if (reading instanceof GuestSpecReading.Accepted accepted) {
            return accepted.spec();
        }
        throw new AssertionError(reading);
    }

    public static GuestSpec shop(String more) {
        return spec("name: shop\ncommand: [/bin/shop]\nport: 5432\nprobe: {kind: tcp}\nbackup: {to: vault}\n" + more);
    }

    /** Of the cluster {@code old}, whose node a had another address and whose node b had that of the present b. */
    static Chosen backup(String id, GuestSpec spec) {
        return new Chosen(
                spec.name(),
                null,
                new Archive.Contents(
                        id,
                        spec,
                        "old",
                        "old-id",
                        Map.of("a", "127.81.0.1", "b", "127.80.0.2"),
                        Instant.EPOCH,
                        1,
                        1,
                        1),
                new Choice(id, true, List.of()));
    }

    void say(String sentence) {
        said.append(sentence).append('\n');
    }

    /** Each backup holds the file {@code row} with its id. */
    RestoreSite site() {
        return new RestoreSite(this, CONFIG, node, this::say, (backup, folder) -> {
            fetches++;
            write(folder.resolve("row"), "half");
            atChange.run();
            write(folder.resolve("row"), backup.choice().id());
        });
    }

    static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    Path row(String guest) {
        return node.live(guest).resolve("row");
    }

    void apply(Event event) {
        state = Fold.apply(state, event);
    }

    void silence(String name) {
        reached.remove(name);
        apply(new NodeEvent.NodeSuspected(name, LIFE, 0));
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public void add(GuestSpec spec) {
        declare(spec);
    }

    @Override
    public void change(GuestSpec seen, GuestSpec spec) {
        declare(spec);
    }

    void declare(GuestSpec spec) {
        atChange.run();
        apply(new GuestEvent.GuestDeclared(spec.name(), spec));
        GuestState guest = state.guests().get(spec.name());
        if (guest.isWanted() && guest.runners().isEmpty()) {
            start(guest);
        } else if (!guest.isWanted() && !guest.runners().isEmpty()) {
            apply(new GuestEvent.RunnerDischarged(
                    guest.name(), guest.runners().getFirst(), GuestEvent.Ending.ASKED, null, Duration.ZERO, "ended"));
        }
        atChange.run();
    }

    private void start(GuestState guest) {
        Runner runner = new Runner("a", LIFE, state.epochs() + 1);
        try {
            if (guest.lastWriter() == null) {
                driver.create(guest.name());
                node.staged(guest.name()).takeOver(node.live(guest.name()));
            } else {
                new Replacement(node.volumes(), node.dataset(), guest.name()).carryOut(driver, guest.replacement());
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        apply(new GuestEvent.StartGuest(
                guest.name(), runner.epoch(), "a", LIFE, guest.lastWriter() == null, guest.spec()));
        apply(new GuestEvent.StartConfirmed(guest.name(), runner));
    }

    @Override
    public boolean ask(OperatorCommand.Request request) {
        atChange.run();
        long epoch = state.guests().get(request.target()).lastWriter().epoch();
        for (String other : reached) {
            state = Observation.replicated(
                    state,
                    new ReplicaReport.Replicated(
                            request.target(),
                            other,
                            LIFE,
                            new Snapshot("s" + epoch, epoch, 1, Duration.ZERO, "a", LIFE),
                            1,
                            Duration.ZERO,
                            null));
        }
        return true;
    }

    @Override
    public boolean order(OperatorCommand.ReplaceVolume order) {
        if (hasOlderSchemas) {
            return false;
        }
        atChange.run();
        apply(new StorageEvent.ReplacementOrdered(
                order.guest(),
                order.node(),
                "test",
                new VolumeReplacement(order.backup(), order.label(), state.epochs())));
        atChange.run();
        return true;
    }

    @Override
    public void startFirst(GuestSpec spec) {
        declare(AdaptedSpec.tied(spec, List.of("a"), List.of()));
        declare(spec);
    }

    @Override
    public Optional<RemovedGuest> removed(String name) {
        return Optional.ofNullable(removed.get(name));
    }
}
