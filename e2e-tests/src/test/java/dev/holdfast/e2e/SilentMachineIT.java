package dev.holdfast.e2e;

import static dev.holdfast.e2e.VirtualMachineIT.type;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.GuestAnswering;
import dev.holdfast.core.event.GuestEvent.GuestUnanswering;
import dev.holdfast.core.event.SupervisionEvent.GuestShutDown;
import dev.holdfast.core.event.SupervisionEvent.ProbeExcused;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.Supervision.Alive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A real virtual machine that updates, reboots, shuts down and hangs. It is frozen and copied all the while. */
@Tag("release")
@Order(94)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SilentMachineIT {

    /** Longer than a machine with idle disks has here. {@code -Dsilence.seconds=600} is an update of ten minutes. */
    private static final Duration SILENCE = Duration.ofSeconds(Long.getLong("silence.seconds", 135));

    private static final String HTTP = "probe={kind: http, timeout: 5s, startWithin: 30s}";
    private static final Duration BOOT = Duration.ofMinutes(2);

    private static TestCluster cluster;

    @BeforeAll
    static void aMachineRuns() {
        cluster = VirtualMachineIT.machine();
        cluster.keepFromOthers();
        // An emulated boot on busy cores takes most of a minute, and leaves the disks idle.
        cluster.holdfast(0, "guest", "set", "vm", HTTP.replace("30s", "90s"));
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            try (TestCluster ending = cluster) {
                ending.proveSafety();
            }
        }
    }

    @Test
    @Order(1)
    void aMachineThatUpdatesAndRebootsTwiceKeepsItsEpoch() throws IOException {
        long epoch = cluster.epoch();
        int unanswered = cluster.events(GuestUnanswering.class).size();
        long reboots = signs(LifeSign.REBOOTS);

        type(cluster, """
            killall httpd; (end=$(($(date +%%s) + %d)); while [ $(date +%%s) -lt $end ]; do \
            dd if=/dev/zero of=/disk/update bs=64k count=1 conv=fsync; sleep 1; done; reboot -f) 2> /dev/null & true\
            """.formatted(SILENCE.toSeconds()));
        cluster.await("its silence is reported", BOOT, () -> sign() == LifeSign.WORKS);
        cluster.holdfast("status");
        awaitReboot(reboots + 1, SILENCE.plus(BOOT));
        type(cluster, "(sleep 1; reboot -f) & true");
        awaitReboot(reboots + 2, BOOT);

        assertThat(cluster.epoch()).isEqualTo(epoch);
        assertThat(cluster.events(GuestUnanswering.class)).hasSize(unanswered);
    }

    @Test
    @Order(2)
    void aShutdownInsideIsNoFailureAndAMachineThatHangsIsRestarted() throws IOException {
        cluster.holdfast(0, "guest", "set", "vm", "stopGrace=10s", HTTP);
        long first = cluster.epoch();
        type(cluster, "(sleep 1; sync; poweroff -f) & true");
        cluster.awaitAnsweringAgain(first);
        assertThat(cluster.guest().orElseThrow().attempts().failures()).isZero();

        cluster.holdfast(0, "guest", "set", "vm", "restart.onShutdown=stay");
        long second = cluster.epoch();
        type(cluster, "(sleep 1; sync; poweroff -f) & true");
        cluster.await(
                "it counts as stopped",
                BOOT,
                () -> cluster.guest()
                        .filter(guest -> !guest.isWanted() && guest.phase() instanceof GuestPhase.Idle)
                        .isPresent());
        assertThat(cluster.events(GuestShutDown.class))
                .extracting(GuestShutDown::stays)
                .containsExactly(false, true);
        cluster.holdfast(0, "guest", "start", "vm");
        cluster.awaitAnsweringAgain(second);

        long third = cluster.epoch();
        int answers = cluster.events(GuestAnswering.class).size();
        type(cluster, "(sleep 1; halt -f) & true");
        cluster.await(
                "it is given up",
                BOOT.multipliedBy(2),
                () -> !cluster.events(GuestUnanswering.class).isEmpty());
        assertThat(cluster.events(GuestUnanswering.class).getLast().summary()).contains("disks were idle for 30 s");
        cluster.awaitAnsweringAgain(third);
        assertThat(cluster.events(GuestAnswering.class)).hasSizeGreaterThan(answers);
    }

    @Test
    @Order(3)
    void aSlowFreezeIsNoSilenceAndCanBeTurnedOff() throws IOException {
        slowDownTheAgent();
        cluster.holdfast(0, "guest", "set", "vm", "probe={kind: agent, startWithin: 30s}");
        int excused = cluster.events(ProbeExcused.class).size();
        int unanswered = cluster.events(GuestUnanswering.class).size();

        for (int seconds : new int[] {4, 20}) {
            type(cluster, "echo " + seconds + " > /tmp/slow");
            cluster.await("a freeze took " + seconds + " s", BOOT, () -> !isThere("/tmp/slow"));
            cluster.holdfast(0, "replicate", "now", "vm");
        }
        assertThat(cluster.events(ProbeExcused.class)).hasSize(excused);
        assertThat(cluster.events(GuestUnanswering.class)).hasSize(unanswered);

        cluster.holdfast(0, "guest", "set", "vm", "machine.freeze=false", HTTP);
        VirtualMachineIT.restart(cluster);
        slowDownTheAgent();
        type(cluster, "echo 0 > /tmp/slow");
        cluster.holdfast(0, "replicate", "now", "vm");
        assertThat(isThere("/tmp/slow")).as("no freeze has taken it").isTrue();
    }

    /** Its next freeze takes as many seconds as /tmp/slow says, and removes that file. */
    private static void slowDownTheAgent() throws IOException {
        type(cluster, """
            printf '#!/bin/sh\\n[ $1 = freeze -a -e /tmp/slow ] || exit 0\\nsleep $(cat /tmp/slow); rm /tmp/slow\\n' \
            > /tmp/hook; chmod +x /tmp/hook; killall ld.so; while pidof ld.so; do sleep 0.2; done; \
            LD_LIBRARY_PATH=/disk/agent /disk/agent/ld.so /disk/agent/qemu-ga -p /dev/vport* -t /tmp -f /tmp/agent.pid \
            -F/tmp/hook & sleep 2\
            """);
    }

    private static boolean isThere(String file) {
        try {
            return type(cluster, "test -e " + file + "; echo found-$?").contains("found-0");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void awaitReboot(long number, Duration within) {
        long epoch = cluster.epoch();
        cluster.await("reboot " + number + " is over", within, () -> {
            assertThat(cluster.epoch()).isEqualTo(epoch);
            return signs(LifeSign.REBOOTS) >= number
                    && sign() == null
                    && cluster.runner().isPresent();
        });
    }

    /** Null if it answers. */
    private static LifeSign sign() {
        Alive alive = cluster.guest().orElseThrow().supervised().alive();
        return alive == null ? null : alive.sign();
    }

    private static long signs(LifeSign sign) {
        return cluster.events(ProbeExcused.class).stream()
                .filter(excused -> excused.sign() == sign)
                .count();
    }
}
