package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.Timing;
import dev.holdfast.operations.local.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Cables, addresses and subnets, on machines with networks of their own and under a client's load. */
@Tag("release")
@NeedsMachines
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworksIT {

    private static final List<String> NODES = LabMachines.VOTERS;
    private static final String HOLDFAST = "HOLDFAST_DATA=$HOME/cluster holdfast ";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** A link that returned counts as steady after 10 s. */
    private static final Duration STEADY = Duration.ofSeconds(11);
    /** A look, and the time that a carrier may be away. */
    private static final double SECONDS_TO_NOTICE = Carrier.LOOK.plus(Carrier.DOWN_AFTER).toMillis() / 1000.0;

    private LabMachines machines;
    private CountingGuest guest;

    @BeforeAll
    void startCluster() {
        machines = new LabMachines("a", "b", "c", "client");
        machines.install(LabMachines.PACKAGE, "a", "b", "c", "client");
        machines.initCluster("client", "--secure");
        guest = new CountingGuest(machines);
    }

    @AfterAll
    void removeMachines() {
        machines.close();
    }

    @Test
    @Order(2)
    void aGuestLeavesEachNodeWhoseCableIsOutAndStaysIfAllAre() {
        addGuest();
        DoubleSummaryStatistics planned = new DoubleSummaryStatistics();
        DoubleSummaryStatistics pulled = new DoubleSummaryStatistics();
        List<String> left = new ArrayList<>(NODES);
        while (!left.isEmpty()) {
            String from = guest.awaitAnswer();
            String node = left.stream().filter(other -> !other.equals(from)).findFirst().orElse(from);
            left.remove(node);
            if (!node.equals(from)) {
                planned.accept(measure("switchover to " + node, () -> {
                    holdfast("guest switchover " + CountingGuest.NAME + " --to " + node);
                    guest.awaitAnswerOfAnyBut(from);
                }));
                awaitStatus("All is well");
            }
            pulled.accept(measure("cable out on " + node, () -> {
                machines.cable(node, "eth1", false);
                guest.awaitAnswerOfAnyBut(node);
            }));
            awaitStatus("moved because " + node + " had no carrier on eth1");
            machines.cable(node, "eth1", true);
            Waiting.pause(STEADY);
        }

        String owner = guest.awaitAnswer();
        NODES.parallelStream().forEach(node -> machines.cable(node, "eth1", false));
        Waiting.pause(Duration.ofSeconds(4));
        awaitStatus("is cut off from its clients: " + owner + " has no carrier on eth1");
        NODES.stream().filter(node -> !node.equals(owner)).forEach(node -> machines.cable(node, "eth1", true));
        Waiting.pause(Duration.ofSeconds(4));
        machines.cable(owner, "eth1", true);
        assertThat(guest.awaitAnswer()).isEqualTo(owner);
        holdfast("replay");
        assertThat(pulled.getMax()).isLessThan(planned.getMax() + SECONDS_TO_NOTICE);
    }

    @Test
    @Order(1)
    void anAddressIsLeftToAStranger() {
        machines.run("client", "ip address add " + CountingGuest.ADDRESS + "/24 dev eth1");
        holdfast("guest add counter.yaml");
        awaitStatus("is in use by the machine with hardware address " + machines.run("client", "cat /sys/class/net/eth1/address").strip());
        machines.run("client", "ip address del " + CountingGuest.ADDRESS + "/24 dev eth1");
        machines.succeeds("client", HOLDFAST + "guest clear " + CountingGuest.NAME);
        guest.awaitAnswer();
    }

    @Test
    @Order(3)
    void aClusterMovesToAnotherSubnetUnderLoadAndBackWithoutItsLog() {
        addGuest();
        assertThat(machines.start("client", HOLDFAST + "node address a " + moved("a")).await(1)).contains("does not have " + moved("a"));
        everywhere(machine -> "ip address add " + moved(machine) + "/24 dev eth0");
        NODES.forEach(node -> measure("node address " + node, () -> holdfast("node address " + node + " " + moved(node))));
        measure("old addresses removed", () -> {
            everywhere(machine -> "ip address del " + LabMachines.address(machine) + "/24 dev eth0");
            Waiting.pause(Timing.DEFAULT.lease());
            awaitStatus("All is well");
        });
        assertThat(holdfast("events --all --output json")).contains("NodeJoined").doesNotContain("NodeFenced");

        NODES.forEach(machines::off);
        NODES.forEach(machines::on);
        machines.run("client", "ip address add " + LabMachines.address("client") + "/24 dev eth0");
        // A node tries to start again and again, and succeeds once it has its own address: that comes last.
        everywhere(machine -> NODES.stream()
                .sorted(Comparator.comparing(machine::equals))
                .map(node -> (machine.equals("client") ? HOLDFAST : "holdfast ") + "node address --local " + node + " " + LabMachines.address(node))
                .collect(Collectors.joining(" && ")));
        guest.awaitAnswer();
    }

    private void addGuest() {
        holdfast("guest add counter.yaml --replace");
        guest.awaitAnswer();
        awaitStatus("All is well");
    }

    private double measure(String what, Runnable change) {
        long begun = System.nanoTime();
        double seconds = guest.longestWait(change);
        System.out.printf("measured: %s took %d s, the client waited %.2f s%n", what, Duration.ofNanos(System.nanoTime() - begun).toSeconds(), seconds);
        return seconds;
    }

    private void everywhere(Function<String, String> line) {
        Stream.of("a", "b", "c", "client").map(machine -> machines.start(machine, line.apply(machine))).toList().forEach(each -> each.await(0));
    }

    private static String moved(String machine) {
        return LabMachines.address(machine).replace("10.77.", "10.66.");
    }

    private String holdfast(String arguments) {
        return machines.run("client", HOLDFAST + arguments);
    }

    private void awaitStatus(String text) {
        assertThat(Waiting.until(() -> holdfast("status; true").replaceAll("\\s+", " ").contains(text), PATIENCE)).as("status says: " + text).isTrue();
    }
}
