package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.network.ArpProbe;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.Networks;
import dev.holdfast.host.process.ProcessIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Guards on two machines and a client of theirs, each in a network namespace, on one network. */
@Tag("long")
class GuestAddressIT {

    private static final String ADDRESS = "10.77.0.50";
    private static final GuestAddress MOVES = new GuestAddress(Networks.INTERFACE, ADDRESS, 24);
    private static final int PORT = 8080;
    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Duration LONG_WD = Duration.ofSeconds(60);
    /** The kernel counts whole seconds, and looks at most a second later. */
    private static final Duration LONGEST_AFTER = Machine.WD.plusSeconds(2);

    private final List<Machine> machines = new ArrayList<>();

    @TempDir
    Path folder;

    private Networks networks;

    @BeforeAll
    static void networksCanBeMade() {
        Optional<String> missing = Networks.missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> "addresses of guests are not tested: " + missing.orElse(""));
    }

    @BeforeEach
    void makeNetwork() throws Exception {
        networks = new Networks(List.of("one", "two", "client"));
    }

    @AfterEach
    void cleanUp() throws Exception {
        for (Machine machine : machines) {
            machine.close();
        }
        networks.close();
    }

    @Test
    void anAddressGoesByItselfWhenEverythingIsKilledAndClientsFollowItAtOnce() throws Exception {
        Machine one = machine("one");
        Process guard = one.startGuard();
        Process services = one.startServices();
        assertThat(one.connect().start(server(one, "one", one.awaitArmed())).isGiven()).isTrue();
        one.await("the guest to answer", () -> answer().equals("one"));
        assertThat(networks.neighbour("client", ADDRESS)).isEqualTo(networks.hardware("one"));
        shortenLifetime(one);

        Machine.signal(Machine.identity(guard), NativeCalls.SIGKILL);
        Machine.signal(Machine.identity(services), NativeCalls.SIGKILL);
        long killed = System.nanoTime();
        one.await("the address to go", () -> !networks.has("one", ADDRESS));
        Duration after = Duration.ofNanos(System.nanoTime() - killed);
        System.out.println("the address was gone " + after.toMillis() + " ms after the guard, at most "
                + LONGEST_AFTER.toMillis() + " ms are promised");
        one.awaitNoneMarked();

        Machine two = machine("two");
        two.startGuard();
        two.startServices();
        assertThat(two.connect().start(server(two, "two", two.awaitArmed())).isGiven()).isTrue();
        // Nobody has asked for it: the client was told.
        two.await("the client to be told", () -> networks.neighbour("client", ADDRESS).equals(networks.hardware("two")));
        two.await("the guest to answer", () -> answer().equals("two"));
    }

    @Test
    void aClientIsToldWhileItBelievesInTheMachineThatHadIt() throws Exception {
        Machine one = machine("one");
        one.startGuard();
        GuardClient client = armed(one, LONG_WD);
        assertThat(client.start(server(one, "one", FIRST)).isGiven()).isTrue();
        one.await("the guest to answer", () -> answer().equals("one"));
        client.stop("web", 1, Duration.ZERO);
        assertThat(networks.neighbour("client", ADDRESS)).isEqualTo(networks.hardware("one"));

        Machine two = machine("two");
        two.startGuard();
        assertThat(armed(two, LONG_WD).start(server(two, "two", FIRST)).isGiven()).isTrue();

        two.await("the client to be told", () -> networks.neighbour("client", ADDRESS).equals(networks.hardware("two")));
        two.await("the guest to answer", () -> answer().equals("two"));
    }

    @Test
    void theTargetOfALiveMigrationGetsItsAddressOnlyWhenItHasArrived() throws Exception {
        Machine one = machine("one");
        one.startGuard();
        Path arrived = folder.resolve("arrived");
        assertThat(armed(one, LONG_WD).start(new StartOrder("web", 1, FIRST, List.of("sleep", "600"),
                Map.of(StartOrder.ADDRESS_AFTER, arrived.toString()), folder, folder.resolve("web.log"), MOVES)).isGiven()).isTrue();
        assertThat(networks.has("one", ADDRESS)).isFalse();

        Files.createFile(arrived);

        one.await("the address", () -> networks.has("one", ADDRESS));
    }

    @Test
    void aGuardThatIsFedKeepsTheAddressAndPutsItBack() throws Exception {
        Machine one = machine("one");
        one.startGuard();
        one.startServices();
        assertThat(one.connect().start(server(one, "one", one.awaitArmed())).isGiven()).isTrue();
        one.await("the guest to answer", () -> answer().equals("one"));
        shortenLifetime(one);

        Thread.sleep(LONGEST_AFTER.plusSeconds(1));
        assertThat(networks.has("one", ADDRESS)).isTrue();
        one.await("the guest to answer", () -> answer().equals("one"));

        networks.run("one", "ip", "address", "del", ADDRESS + "/24", "dev", Networks.INTERFACE);
        one.await("the address to come back", () -> networks.has("one", ADDRESS));
        one.await("the guest to answer", () -> answer().equals("one"));
    }

    @Test
    void aGuardThatStandsStillLosesTheAddressEvenIfTheGuestLives() throws Exception {
        Machine one = machine("one");
        ProcessIdentity guard = Machine.identity(one.startGuard());
        one.startServices();
        assertThat(one.connect().start(sleeper(one, one.awaitArmed())).isGiven()).isTrue();
        one.awaitMarked(1);
        shortenLifetime(one);

        Machine.signal(guard, NativeCalls.SIGSTOP);

        one.await("the address to go", () -> !networks.has("one", ADDRESS));
        one.awaitMarked(1);
        Machine.signal(guard, NativeCalls.SIGCONT);
        one.awaitNoneMarked();
    }

    @Test
    void aStoppedGuestHasNoAddressWhenThatIsAnswered() throws Exception {
        Machine one = machine("one");
        one.startGuard();
        GuardClient client = armed(one, LONG_WD);
        client.start(sleeper(one, FIRST)).orThrow();
        assertThat(networks.has("one", ADDRESS)).isTrue();

        client.stop("web", 1, Duration.ofSeconds(5)).orThrow();

        assertThat(networks.has("one", ADDRESS)).isFalse();
        assertThat(client.start(sleeper(one, FIRST)).isGiven()).isTrue();
        assertThat(networks.has("one", ADDRESS)).isTrue();
    }

    @Test
    void aGuestThatEndsByItselfOrByALapseLosesItsAddress() throws Exception {
        Machine one = machine("one");
        one.startGuard();
        GuardClient client = armed(one, LONG_WD);
        client.start(order(one, FIRST, List.of("/bin/sh", "-c", "sleep 1"), MOVES)).orThrow();
        one.await("the address to go", () -> !networks.has("one", ADDRESS));
        one.await("the proof of its end", () -> client.list().orThrow().isEmpty());

        client.start(sleeper(one, FIRST)).orThrow();
        assertThat(networks.has("one", ADDRESS)).isTrue();
        client.giveUp(FIRST, "the test says so").orThrow();

        one.await("the address to go", () -> !networks.has("one", ADDRESS));
        one.awaitNoneMarked();
    }

    @Test
    void theNextGuardRemovesWhatAnEarlierOneLeftAndNothingElse() throws Exception {
        Machine one = machine("one");
        ProcessIdentity guard = Machine.identity(one.startGuard());
        armed(one, LONG_WD).start(sleeper(one, FIRST)).orThrow();
        Machine.signal(guard, NativeCalls.SIGKILL);
        one.awaitNoneMarked();
        assertThat(networks.has("one", ADDRESS)).isTrue();

        Files.delete(one.run().resolve("guard.endpoint"));
        one.startGuardAgain();

        assertThat(networks.has("one", ADDRESS)).isFalse();
        assertThat(networks.has("one", "10.77.0.1")).isTrue();
    }

    @Test
    void aGuestWhoseAddressCannotBeAddedIsNotStarted() throws Exception {
        Machine one = machine("one");
        one.startGuard();
        GuardClient client = armed(one, LONG_WD);

        assertRefused(one, client, new GuestAddress("eth7", ADDRESS, 24), "this host has no 'eth7'");
        assertRefused(one, client, new GuestAddress(Networks.INTERFACE, "10.77.0.1", 24), "has 10.77.0.1 already");
        assertThat(networks.has("one", "10.77.0.1")).isTrue();
        networks.run("br0", "ip", "link", "set", "one", "down");
        assertRefused(one, client, MOVES, "has no carrier");
        networks.run("one", "sh", "-c", "ip link add lan up type bridge && ip link set eth1 master lan");
        assertRefused(one, client, new GuestAddress("lan", ADDRESS, 24), "'lan' has no carrier");
        networks.run("one", "ip", "link", "set", Networks.INTERFACE, "down");
        assertRefused(one, client, MOVES, "is down");
    }

    @Test
    void anAddressOnASecondInterfaceLeavesTheRoutesOfTheNodeAlone() throws Exception {
        // The node's own route has a metric, as one from DHCP has.
        networks.run("one", "sh", "-c", "ip route del 10.77.0.0/24 && ip route add 10.77.0.0/24 dev eth1 metric 100"
                + " && ip link add eth2 type veth peer name wall && ip link set eth2 up && ip link set wall up");
        Machine one = machine("one");
        one.startGuard();
        GuardClient client = armed(one, LONG_WD);
        List<String> sleep = sleeper(one, FIRST).command();

        client.start(order(one, FIRST, sleep, new GuestAddress("eth2", ADDRESS, 24))).orThrow();
        assertThat(networks.run("one", "ip", "route", "get", "10.77.0.2")).contains("dev eth1");

        client.stop("web", 1, Duration.ZERO).orThrow();
        client.start(order(one, FIRST, sleep, new GuestAddress("eth2", "10.88.0.50", 24))).orThrow();
        assertThat(networks.run("one", "ip", "route", "get", "10.88.0.2")).contains("dev eth2");
    }

    @Test
    void aProbeFindsTheMachineThatHasAnAddress() throws Exception {
        String found = networks.run("one", Machine.javaHome().resolve("bin/java").toString(), "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), Probe.class.getName(), "10.77.0.2", ADDRESS);

        assertThat(found.lines()).contains("10.77.0.2 [" + networks.hardware("two") + "]", ADDRESS + " []");
    }

    /** Probes addresses from within a namespace. */
    static final class Probe {

        public static void main(String[] addresses) throws Exception {
            for (String address : addresses) {
                System.out.println(address + " " + ArpProbe.answering(new GuestAddress(Networks.INTERFACE, address, 24)));
            }
        }
    }

    @Test
    void withoutTheRightNothingIsStarted() throws Exception {
        for (String right : List.of("net_admin", "net_raw")) {
            Machine one = machine("one", "setpriv", "--bounding-set=-" + right, "--inh-caps=-" + right);
            one.startGuard();

            assertRefused(one, armed(one, LONG_WD), MOVES, "the capability " + right.toUpperCase());
            assertThat(networks.has("one", ADDRESS)).isFalse();
        }
    }

    private void shortenLifetime(Machine one) throws Exception {
        one.shortenWd();
        one.await("the kernel to be told", () -> networks.run("one", "ip", "-4", "address", "show").contains("valid_lft 1sec"));
    }

    private static void assertRefused(Machine machine, GuardClient client, GuestAddress address, String why) {
        Answer<ProcessIdentity> answer =
                client.start(order(machine, FIRST, List.of("/bin/sh", "-c", "exec sleep $1", "guest", machine.mark()), address));

        assertThat(answer).isInstanceOfSatisfying(Answer.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(Refusal.NO_ADDRESS);
            assertThat(refused.detail()).contains(why);
        });
        machine.await("the failed start to be over", () -> client.list().orThrow().isEmpty());
        assertThat(machine.marked()).isEmpty();
    }

    private Machine machine(String host, String... more) throws Exception {
        List<String> within = new ArrayList<>(networks.on(host));
        within.addAll(List.of(more));
        Machine machine = new Machine(within);
        machines.add(machine);
        return machine;
    }

    private static GuardClient armed(Machine machine, Duration wd) throws Exception {
        GuardClient[] client = new GuardClient[1];
        client[0] = machine.connect(new GuardListener() {
            @Override
            public void expiring(Reply.Expiring expiring) {
                // Otherwise the guard would take this process for services that hang.
                client[0].acknowledge(expiring.incarnation());
            }
        });
        new PlayedHeartbeats(client[0], FIRST).arm(wd).orThrow();
        return client[0];
    }

    /** A web server that binds the address, and so needs it, and says which machine it is on. */
    private StartOrder server(Machine machine, String host, Incarnation incarnation) throws Exception {
        Path pages = Files.createDirectories(folder.resolve(host));
        Files.writeString(pages.resolve("who"), host + "\n");
        return order(machine, incarnation, List.of(
                Machine.javaHome().resolve("bin/java").toString(), "-Dmark=" + machine.mark(), "-XX:TieredStopAtLevel=1",
                "-m", "jdk.httpserver", "--bind-address", ADDRESS, "--port", Integer.toString(PORT), "--directory",
                pages.toString()), MOVES);
    }

    private static StartOrder sleeper(Machine machine, Incarnation incarnation) {
        return order(machine, incarnation, List.of("/bin/sh", "-c", "exec sleep $1", "guest", machine.mark()), MOVES);
    }

    private static StartOrder order(Machine machine, Incarnation incarnation, List<String> command, GuestAddress address) {
        return new StartOrder("web", 1, incarnation, command, Map.of(), machine.run(), machine.logs().resolve("web.log"), address);
    }

    private String answer() {
        return networks.ask("client", ADDRESS, PORT, "/who");
    }
}
