package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.qemu.command.Likeness;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MemoryFolder;
import dev.holdfast.recovery.machine.MachineRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a machine takes its memory along, and when it is not even tried. */
class MemoryMovesTest {

    private static final Incarnation LIFE = new Incarnation(1, 1);
    private static final Snapshot SNAPSHOT = new Snapshot("s1", 4, 1, Duration.ZERO, "a", LIFE);
    private static final Likeness LIKE = new Likeness("host", "machine");

    @TempDir
    private Path folder;

    private final List<String> asked = new ArrayList<>();
    private Optional<String> answer = Optional.empty();
    private Map<String, Snapshot> copies = Map.of();
    private MemoryFolder memories;
    private MemoryMoves moves;

    @BeforeEach
    void open() {
        memories = new MemoryFolder(folder.resolve("memories"));
        moves = new MemoryMoves(memories, (node, label, bytes) -> {
            asked.add(node + " " + label.host() + " " + bytes);
            return answer;
        });
    }

    @Test
    void onlyAMoveThatPeopleAskedForKeepsTheMemory() {
        GuestSpec spec = spec(1, true);
        save(spec, spec, stop(false, "it is wanted stopped"), LIKE);
        save(spec, spec, stop(false, "relocation to b"), LIKE);
        save(spec, spec, stop(true, "switchover to b"), LIKE);
        assertThat(asked).isEmpty();

        save(spec, spec, stop(false, "drain to b"), LIKE);
        assertThat(asked).containsExactly("b host " + (1L << 30));
    }

    @Test
    void aMachineThatWouldBeAnotherOneThereIsShutDown() {
        save(spec(1, true), spec(2, true), stop(false, "switchover to b"), LIKE);
        save(spec(1, true), null, stop(false, "switchover to b"), LIKE);
        save(spec(1, false), spec(1, false), stop(false, "switchover to b"), LIKE);
        save(spec(1, true), spec(1, true), stop(false, "switchover to b"), null);

        assertThat(asked).isEmpty();
    }

    @Test
    void aTargetThatCannotGoOnWithItIsToldBefore() {
        answer = Optional.of("this node has another QEMU, kernel or processor");

        save(spec(1, true), spec(1, true), stop(false, "switchover to b"), LIKE);

        assertThat(memories.folder()).doesNotExist();
    }

    @Test
    void whereTheNodeIsChosenLaterEachThatMayGetItIsAsked() {
        copies = Map.of("a", SNAPSHOT, "b", SNAPSHOT, "c", SNAPSHOT);

        save(spec(1, true), spec(1, true), stop(false, "drain to b"), LIKE);

        assertThat(asked).containsExactly("b host " + (1L << 30), "c host " + (1L << 30));
    }

    @Test
    void itIsRestoredByTheStartThatFollowsItsPromotionAlone() throws IOException {
        arrive();
        assertThat(moves.take(start(6), LIKE, new PromotedVolumes(5, null))).isEmpty();
        arrive();
        assertThat(moves.take(start(5), LIKE, new PromotedVolumes(5, null))).isPresent();
        assertThat(moves.take(start(5), LIKE, new PromotedVolumes(5, null))).isEmpty();
    }

    @Test
    void aMoveThatDidNotComeAboutLeavesNoMemory() throws IOException {
        arrive();
        moves.startsElsewhere("shop");

        assertThat(moves.take(start(5), LIKE, new PromotedVolumes(5, null))).isEmpty();
    }

    @Test
    void aGuestThatIsStoppedDuringItsMoveLeavesNoMemory() throws IOException {
        arrive();
        memories.save(new MemoryFolder.Label("web", 4, "host", "machine"), 1).close();
        GuestState moving = state(spec(1, true));

        moves.tidy(guest -> Optional.of(moving));
        assertThat(memories.guests()).containsExactlyInAnyOrder("shop", "web");

        moves.tidy(guest -> guest.equals("web") ? Optional.empty() : Optional.of(state(spec(1, true), RequestedState.STOPPED)));
        assertThat(memories.folder()).isEmptyDirectory();
    }

    private void arrive() throws IOException {
        memories.receive("shop", "s1", new ByteArrayInputStream("shop 4 host machine\nmemory".getBytes()));
    }

    /** None of them is saved: there is no QEMU. */
    private void save(GuestSpec started, GuestSpec known, StopGuest order, Likeness like) {
        StartGuest present = new StartGuest("shop", 4, "a", LIFE, false, started);
        try (MachineRun run = new MachineRun("shop", new MachineSockets(folder.resolve("vm")))) {
            assertThat(moves.save(order, present, like, run, guest -> Optional.ofNullable(known).map(this::state))).isFalse();
        }
    }

    private static StopGuest stop(boolean failing, String reason) {
        return new StopGuest("shop", 4, "a", LIFE, failing, reason);
    }

    private static StartGuest start(long epoch) {
        return new StartGuest("shop", epoch, "b", LIFE, false, spec(1, true));
    }

    private GuestState state(GuestSpec spec) {
        return state(spec, RequestedState.STARTED);
    }

    private GuestState state(GuestSpec spec, RequestedState requested) {
        return new GuestState(
                "shop", spec, requested, false, new GuestPhase.Idle(), List.of(), List.of(), null, copies,
                List.of(), null, Map.of(), null, null, 0, Attempts.NONE, null, null, false, Replication.NONE);
    }

    private static GuestSpec spec(int cpus, boolean agent) {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 1L << 30)
                .set(MachineSpec::cpus, cpus)
                .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                .set(MachineSpec::agent, agent)
                .build();
        return GuestSpec.builder()
                .set(GuestSpec::name, "shop")
                .set(GuestSpec::address, "127.0.0.1")
                .set(GuestSpec::port, 80)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::stopGrace, GuestSpec.MACHINE_STOP_GRACE)
                .set(GuestSpec::machine, machine)
                .build();
    }
}
