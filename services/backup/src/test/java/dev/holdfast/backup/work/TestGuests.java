package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Guests and orders as the log would show them. */
public final class TestGuests {

    public static final Incarnation FIRST = new Incarnation(1, 1);
    public static final Snapshot REPLICA = new Snapshot("s5", 3, 5, Duration.ofSeconds(100), "a", FIRST);

    private TestGuests() {}

    public static GuestSpec spec(String name, String more) {
        String text = "name: " + name + "\ncommand: [/bin/true]\nport: 9000\nprobe: {kind: tcp}\n" + more;
        GuestSpecReading read = GuestSpecFile.parse(name, text);
        assertThat(read).isInstanceOf(GuestSpecReading.Accepted.class);
        return ((GuestSpecReading.Accepted) read).spec();
    }

    public static GuestState guest(GuestSpec spec, GuestPhase phase, Backups backups) {
        List<Runner> runners = phase instanceof GuestPhase.Running running ? List.of(running.runner()) : List.of();
        return new GuestState(
                spec.name(),
                spec,
                spec.requestedState(),
                false,
                phase,
                runners,
                List.of(),
                null,
                Map.of(),
                Set.of(),
                null,
                Map.of(),
                null,
                null,
                0,
                Attempts.NONE,
                null,
                null,
                false,
                Replication.NONE,
                backups,
                null);
    }

    public static GuestState runningOn(String node, long epoch, GuestSpec spec) {
        return guest(spec, new GuestPhase.Running(new Runner(node, FIRST, epoch), true, null), null);
    }

    public static GuestState ordered(String name, BackupOrder order) {
        return guest(
                spec(name, ""),
                new GuestPhase.Idle(),
                new Backups(order, null, null, null, false, List.of(), null, null, null, null, null));
    }

    /** To node b in its first incarnation. */
    public static BackupOrder order(long number, BackupOrder.Kind kind, String command) {
        return new BackupOrder(
                number, kind, "b", FIRST, "vault", null, REPLICA, Duration.ofSeconds(40), false, command);
    }
}
