package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.host.process.ControlGroup;
import dev.holdfast.host.process.ProcessIdentity;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A guard that stands still without its parent being told, as if it waited for a disk. Needs cgroup v2; SupervisorIT does not. */
@Tag("long")
class FrozenGuardIT {

    /** The supervisor asks several times a second; a guard that never answered it is not watched yet. */
    private static final Duration ASKED_WITHIN = Duration.ofSeconds(3);

    private Machine machine;
    private ControlGroup room;

    @BeforeEach
    void needsRoom() throws Exception {
        room = ControlGroup.ownRoom().orElse(null);
        Assumptions.assumeTrue(room != null, "no cgroup v2 to freeze the guard in");
        machine = new Machine();
    }

    @AfterEach
    void cleanUp() throws Exception {
        if (machine != null) {
            machine.close();
        }
    }

    @Test
    void aGuardThatDoesNotAnswerIsKilledWithItsGuests() throws Exception {
        machine.startSupervisor();
        Incarnation armed = machine.awaitArmed();
        machine.connect().start(machine.order("db", armed, "sleep $1 & wait")).orThrow();
        machine.awaitMarked(2);
        machine.shortenWd();
        Thread.sleep(ASKED_WITHIN);
        ControlGroup frozen = room.make("holdfast.test." + System.nanoTime());
        ProcessIdentity guard = machine.awaitRecorded("guard");

        assertThat(frozen.set("cgroup.procs", String.valueOf(guard.pid())) && frozen.set("cgroup.freeze", "1")).isTrue();

        machine.awaitNoneMarked();
        machine.await("the guard's death", () -> !guard.isAlive());
        machine.awaitArmedAfter(armed);
        frozen.remove();
    }
}
