package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.guard.supervisor.SupervisorSettings;
import dev.holdfast.host.process.SmallJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guests that take longer to stop than the node's services may take, as virtual machines do. */
@Tag("long")
class SlowGuestIT {

    private static final Duration STOP_WAIT = Duration.ofMillis(500);
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String STOPS_SLOWLY = "trap 'sleep 2; echo stopped in order; exit' TERM; sleep $1 & wait";

    @Test
    void itEndsInOrderWhenItsNodeIsStopped() throws Exception {
        try (Machine machine = new Machine()) {
            Path settings = machine.run().resolve("supervisor.settings");
            List<String> services = SmallJvm.command(
                    Machine.javaHome(),
                    Machine.classPath(),
                    DrainingServicesProcess.class,
                    List.of(machine.run().toString(), Long.toString(Machine.WD.toMillis())));
            new SupervisorSettings(
                            machine.id(), machine.run(), machine.logs(), STOP_WAIT, machine.guardCommand(), services)
                    .write(settings);
            Process supervisor = machine.start("supervisor", SmallJvm.command(
                    Machine.javaHome(), Machine.classPath(), SupervisorMain.class, List.of(settings.toString())));
            Incarnation armed = machine.awaitArmed();
            machine.connect().start(machine.order("db", armed, STOPS_SLOWLY)).orThrow();
            machine.awaitMarked(2);

            supervisor.destroy();

            machine.await("the supervisor's end", () -> !supervisor.isAlive());
            assertThat(machine.logs().resolve("db.log")).hasContent("stopped in order");
        }
    }

    @Test
    void aNodeDoesNotWaitForGuestsThatNobodyStopsAnyMore() throws Exception {
        Incarnation incarnation = new Incarnation(1, 1);
        CountDownLatch told = new CountDownLatch(1);
        try (Machine machine = new Machine()) {
            machine.startGuard();
            GuardClient node = machine.connect();
            new PlayedHeartbeats(node, incarnation).arm(LONG).orThrow();
            node.mayRun(incarnation, Map.of("db", 1L)).orThrow();
            GuardClient recovery = GuardClient.connect(machine.run(), "recovery", new GuardListener() {
                @Override
                public void guestsToEnd(Reply.GuestsToEnd news) {
                    told.countDown();
                }
            });
            CompletableFuture<Answer<Reply.Done>> ended =
                    CompletableFuture.supplyAsync(() -> node.endGuests(incarnation, "stopped", LONG));
            assertThat(told.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();

            recovery.close();

            assertThat(ended.get().refusal()).contains(Refusal.CONNECTION_LOST);
        }
    }
}
