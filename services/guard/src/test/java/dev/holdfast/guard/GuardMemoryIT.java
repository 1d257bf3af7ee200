package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A guard that runs out of memory ends, and its guests with it. So the most that it can be given must leave room. */
@Tag("release")
class GuardMemoryIT {
    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final Duration WD = Duration.ofSeconds(60);
    private static final int PEERS = 6;

    /** With these, command and environment are nearly as large as a guest's file may make them, at two bytes for a character. */
    private static final int ARGUMENTS = 250;

    private static final int VARIABLES = 128;

    @Test
    void halfOfItsMemoryIsFreeWithTheLargestGuestsAndAllPeers() throws Exception {
        try (Machine machine = new Machine()) {
            Process guard = machine.startGuard();
            GuardClient client = machine.connect();
            client.begin(new PresentIncarnation(FIRST, SystemClock.INSTANCE.read(), Map.of()))
                    .orThrow();
            meetPeers(client);
            PromiseTimes times = PromiseTimes.of(Timing.DEFAULT);
            client.beforeHeartbeat(FIRST, new HeartbeatNotice(1, 0, LEASE, times))
                    .orThrow();
            client.arm(FIRST, machine.lease(LEASE), WD).orThrow();
            for (int guest = 1; guest <= GuestLimit.MOST; guest++) {
                client.start(largest(machine.order("guest-" + guest, FIRST, "exec sleep $1")))
                        .orThrow();
                client.beforeHeartbeat(FIRST, new HeartbeatNotice(guest + 1, guest, LEASE, times))
                        .orThrow();
                client.checkIn(FIRST).orThrow();
                client.feed(FIRST, machine.lease(LEASE), WD).orThrow();
            }
            assertThat(client.list().orThrow()).hasSize(GuestLimit.MOST);
            assertThat(Files.readString(machine.logs().resolve("guard.log"))).contains("promises: listening");

            String flags = ask(guard, "VM.flags");
            String classes = ask(guard, "GC.class_histogram");
            assertThat(classes).contains("HmacSHA256", "XDH");
            requireRoom("heap", number(classes, "Total +\\d+ +(\\d+)"), number(flags, "MaxHeapSize=(\\d+)"));
            requireRoom(
                    "metaspace",
                    number(ask(guard, "VM.metaspace basic scale=1"), "Both:.*? (\\d+) bytes[^,]* committed"),
                    number(flags, "MaxMetaspaceSize=(\\d+)"));
            requireRoom(
                    "code",
                    1024 * number(ask(guard, "Compiler.codecache"), "max_used=(\\d+)"),
                    number(flags, "ReservedCodeCacheSize=(\\d+)"));
        }
    }

    private static void meetPeers(GuardClient client) throws Exception {
        Map<String, String> addresses = new TreeMap<>();
        IntStream.range(0, PEERS).forEach(peer -> addresses.put("peer-" + peer, "127.0.0.1"));
        int port;
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        client.setPeers(new PeerList(
                        "test", port, "127.0.0.1", List.of(), addresses, List.copyOf(addresses.keySet()), Set.of()))
                .orThrow();
        for (String peer : addresses.keySet()) {
            byte[] key = KeyPairGenerator.getInstance("X25519")
                    .generateKeyPair()
                    .getPublic()
                    .getEncoded();
            client.knowPeer(peer, new GuardContact(Base64.getEncoder().encodeToString(key), List.of()))
                    .orThrow();
        }
    }

    private static StartOrder largest(StartOrder order) {
        List<String> command = new ArrayList<>(order.command());
        command.addAll(Collections.nCopies(ARGUMENTS, "я".repeat(65)));
        Map<String, String> environment = new HashMap<>();
        IntStream.range(0, VARIABLES).forEach(number -> environment.put("V" + number, "я".repeat(124)));
        return new StartOrder(order.guest(), 1, FIRST, command, environment, order.directory(), order.log(), null);
    }

    private static void requireRoom(String what, long used, long limit) {
        System.out.printf("the guard's %s: %d of %d KiB%n", what, used >> 10, limit >> 10);
        assertThat(used).as(what).isLessThan(limit / 2);
    }

    private static String ask(Process guard, String question) throws IOException {
        return Command.of(Machine.javaHome().resolve("bin/jcmd").toString(), Long.toString(guard.pid()), question)
                .run()
                .output();
    }

    private static long number(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return Long.parseLong(found.group(1));
    }
}
