package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.ControlGroup;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ParentBound;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guests that run as another user than the guard, and do what they can to outlive it. */
@Tag("long")
class GuestAccountIT {

    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Account ACCOUNT = new Account(3_999_999_123L, 3_999_999_124L, List.of(3_999_999_125L));
    private static final Duration LONG_WD = Duration.ofSeconds(60);

    /** What virtual machines run in, where it is installed. */
    private static final Path QEMU = Path.of("/usr/bin/qemu-system-x86_64");

    /** A main process with a child, and one that left its parent, its session and its environment. */
    private static final String OBSTINATE = "(env -i setsid sleep $1 &); sleep $1 & " + (Files.isExecutable(QEMU)
            ? "exec " + QEMU + " -nodefaults -display none -accel tcg -m 32 -S -name $1" : "wait");

    private static final int OBSTINATE_PROCESSES = 3;

    private Machine machine;

    @BeforeEach
    void aMachine() throws IOException {
        Assumptions.assumeTrue(NativeCalls.effectiveUser() == 0, "only root can start a process as another user");
        Assumptions.assumeTrue(ParentBound.detect().hasDeathSignal(), "setpriv (util-linux) is missing");
        machine = new Machine();
    }

    @AfterEach
    void cleanUp() throws IOException {
        if (machine != null) {
            machine.close();
        }
    }

    @Test
    void aGuestHasItsAccountAndNothingOfTheGuards() throws Exception {
        ProcessIdentity guard = Machine.identity(machine.startGuard());
        Files.writeString(Path.of("/proc/" + guard.pid() + "/oom_score_adj"), "300");
        GuardClient client = armed(LONG_WD);

        int pid = client.start(order(FIRST, "exec sleep $1")).orThrow().pid();
        Path status = Path.of("/proc/" + pid + "/status");
        machine.await("the guest's program", () -> Files.readAllLines(status).getFirst().endsWith("sleep"));

        assertThat(Files.readAllLines(status))
                .contains("Uid:\t3999999123\t3999999123\t3999999123\t3999999123")
                .contains("Gid:\t3999999124\t3999999124\t3999999124\t3999999124")
                .contains("Groups:\t3999999125 ")
                .contains("CapEff:\t0000000000000000");
        assertThat(Path.of("/proc/" + pid + "/oom_score_adj")).hasContent("0");
        if (ControlGroup.ownRoom().isPresent()) {
            assertThat(Path.of("/proc/" + pid + "/cgroup")).content().contains("/holdfast.guest." + machine.id() + ".db.1.");
        }
    }

    @Test
    void nothingOfItOutlivesAGuardThatIsNotFed() throws Exception {
        machine.startGuard();
        GuardClient client = armed(LONG_WD);
        client.start(order(FIRST, OBSTINATE)).orThrow();
        machine.awaitMarked(OBSTINATE_PROCESSES);

        new PlayedHeartbeats(client, FIRST).renew(Machine.WD).orThrow();

        machine.awaitNoneMarked();
    }

    @Test
    void theKernelKillsItWithTheGuardAndTheNextGuardWhatHidFromEverybody() throws Exception {
        Process guard = machine.startGuard();
        ProcessIdentity main = armed(LONG_WD).start(order(FIRST, OBSTINATE)).orThrow();
        machine.awaitMarked(OBSTINATE_PROCESSES);

        Machine.identity(guard).kill();

        machine.await("the death of the main process", () -> !main.isAlive());
        Assumptions.assumeTrue(ControlGroup.ownRoom().isPresent(), "no cgroup v2: what left everything is not found");
        machine.startGuardAgain();
        machine.awaitNoneMarked();
        machine.await("its cgroup to be removed", () -> machine.groups().isEmpty());
    }

    @Test
    void nothingOfItOutlivesAGuardThatIsStopped() throws Exception {
        machine.startSupervisor();
        Incarnation armed = machine.awaitArmed();
        machine.connect().start(order(armed, OBSTINATE)).orThrow();
        machine.awaitMarked(OBSTINATE_PROCESSES);

        Machine.signal(machine.awaitRecorded("guard"), NativeCalls.SIGSTOP);

        machine.awaitNoneMarked();
    }

    @Test
    void nothingOfItOutlivesAKilledSupervisor() throws Exception {
        Process supervisor = machine.startSupervisor();
        Incarnation armed = machine.awaitArmed();
        machine.connect().start(order(armed, OBSTINATE)).orThrow();
        machine.awaitMarked(OBSTINATE_PROCESSES);

        Machine.identity(supervisor).kill();

        machine.awaitNoneMarked();
    }

    @Test
    void limitsHoldOrTheGuestsLogSaysThatTheyDoNot() throws Exception {
        machine.startGuard();
        GuardClient client = armed(LONG_WD);
        ResourceLimits limits = ResourceLimits.builder()
                .set(ResourceLimits::memoryBytes, 64L << 20)
                .set(ResourceLimits::milliCpus, 500)
                .build();

        int pid = client.start(order(FIRST, "exec sleep $1").as(null, limits)).orThrow().pid();
        machine.awaitMarked(1);

        Path log = machine.logs().resolve("db.log");
        String group = Files.readString(Path.of("/proc/" + pid + "/cgroup"));
        Path folder = ControlGroup.ownRoom()
                .map(room -> room.folder().resolve(group.substring(group.lastIndexOf('/') + 1).strip()))
                .orElse(Path.of("/nowhere"));
        if (Files.exists(folder.resolve("memory.max"))) {
            assertThat(folder.resolve("memory.max")).hasContent(Long.toString(64L << 20));
            assertThat(folder.resolve("cpu.max")).hasContent("50000 100000");
        } else {
            machine.await("a line in its log", () -> Files.exists(log) && Files.size(log) > 0);
            assertThat(log).content().startsWith("holdfast: memory and cpus not limited");
        }
    }

    private GuardClient armed(Duration wd) throws IOException {
        GuardClient client = machine.connect();
        new PlayedHeartbeats(client, FIRST).arm(wd).orThrow();
        return client;
    }

    private StartOrder order(Incarnation incarnation, String script) {
        return machine.order("db", incarnation, script).as(ACCOUNT, null);
    }
}
