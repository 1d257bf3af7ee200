package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A machine with the name and the address of its node. */
public record Member(String node, String address, Machine machine) {

    /** As in doctor's check of dates. */
    private static final Duration CLOCKS_APART = Duration.ofMinutes(1);

    /** @throws Failure that names the machine */
    public Map<String, String> perform(Step step, Map<String, String> request) {
        try {
            return machine.perform(step, request);
        } catch (Failure failure) {
            throw Failure.failed("on " + this + ": " + failure.getMessage(), failure);
        }
    }

    /**
     * Checks all that a new node needs of the machine, and holds its ports open for probes.
     *
     * @param guestless whether it only votes, and so needs no pool
     * @param epochs the greatest of the cluster, by which an old host knows that this one has taken over
     * @return its further networks; empty if its release does not name them
     */
    Optional<HostNetworks> check(Optional<String> dataset, boolean guestless, List<Integer> ports, long epochs) {
        String volumes = guestless ? "" : dataset.orElse("").replace(ClusterConfig.NODE, node);
        Map<String, String> answer = perform(Step.CHECK, Map.of(
                "address", address, "dataset", volumes, "guests", String.valueOf(!guestless), "epochs", String.valueOf(epochs)));
        checkClock();
        listen(ports);
        return Optional.ofNullable(answer.get("networks")).map(text -> new HostNetworks(List.of(text.split(","))));
    }

    /** Measures a machine that only votes, and shows the result on it and here. */
    GuestlessVoter measure(Consumer<String> progress) {
        Map<String, String> answer = perform(Step.MEASURE, Map.of());
        MachineSpeed speed = new MachineSpeed(Double.parseDouble(answer.get("cores")), Duration.parse(answer.get("fsync")));
        perform(Step.SAY, Map.of("text", speed.says(node)));
        progress.accept(speed.says(node));
        return new GuestlessVoter(node, speed.mayLead());
    }

    boolean reachesGuardPort(String other) {
        return Boolean.parseBoolean(perform(Step.PROBE_GUARD, Map.of("address", other)).get("answers"));
    }

    public void checkClock() {
        Instant before = Instant.now();
        Instant shown = Instant.parse(perform(Step.TELL_TIME, Map.of()).get("time"));
        if (shown.isBefore(before.minus(CLOCKS_APART)) || shown.isAfter(Instant.now().plus(CLOCKS_APART))) {
            throw Failure.failed("the clock of %s is %s %s that of the inviting host (limit %s). Run on both: %s".formatted(
                    this, Span.of(Duration.between(before, shown).abs()), shown.isBefore(before) ? "behind" : "ahead of",
                    Span.of(CLOCKS_APART), "apt install systemd-timesyncd && timedatectl set-ntp true"));
        }
    }

    public void listen(List<Integer> ports) {
        perform(Step.LISTEN, Map.of("address", address, "ports", PortCheck.text(ports)));
    }

    /** Checks that this machine reaches those ports of another. */
    public void probe(String other, List<Integer> ports) {
        perform(Step.PROBE, Map.of("address", other, "ports", PortCheck.text(ports)));
    }

    void install(FileBundle files) {
        Map<String, String> request = new HashMap<>(files.entries());
        request.put("node", node);
        perform(Step.INSTALL, request);
    }

    public void start() {
        perform(Step.START, Map.of("node", node));
    }

    @Override
    public String toString() {
        return node + " (" + address + ")";
    }
}
