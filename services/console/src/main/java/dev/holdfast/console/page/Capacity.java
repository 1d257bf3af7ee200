package dev.holdfast.console.page;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.overview.NodeLines;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * What a node has, what its guests use and were promised, and what the loss of another node would bring.
 *
 * @param isOld whether the node is not live, so that all is as it said last
 * @param losses none unless the node is live and takes guests, and the page is current
 */
public record Capacity(boolean isOld, List<Resource> resources, List<Fact> facts, List<Loss> losses) {

    /**
     * A row of the table.
     *
     * @param used null if it is not known
     * @param total 0 if it is not known
     */
    public record Resource(String name, Long used, long promised, long total, LongFunction<String> words) {

        public String text(Long amount) {
            return amount == null ? "not known" : words.apply(amount);
        }

        /** For a meter, which ends at 100. */
        public long percent(long amount) {
            return Math.min(100, Math.round(100.0 * amount / total));
        }
    }

    /**
     * If that other node failed.
     *
     * @param troubles none if all its guests would start again
     */
    public record Loss(String node, String arriving, String left, List<String> troubles) {}

    static Capacity of(NodeState node, Situation situation) {
        ClusterState state = situation.state();
        List<GuestState> guests = state.guests().values().stream()
                .filter(guest -> guest.mayRunOn(node.name()) || node.name().equals(guest.destination()))
                .toList();
        HostFacts host = Optional.ofNullable(state.plans().hosts().get(node.name()))
                .map(HostState::facts)
                .orElse(null);
        Usage size = host == null ? Usage.NONE : host.capacity();
        Usage promised = promised(guests.stream());
        Optional<Usage> used = node.isLive() ? used(guests, node) : Optional.empty();
        Optional<PoolHealth> pool = Optional.ofNullable(NodeLines.newest(situation.overview(), node))
                .filter(known -> known.sizeBytes() > 0);
        boolean looksAhead =
                node.isLive() && !situation.isOld() && state.settings() != null && !state.isGuestless(node.name());
        return new Capacity(
                !node.isLive(),
                List.of(
                        new Resource(
                                "Processor",
                                used.map(Usage::milliCpus).orElse(null),
                                promised.milliCpus(),
                                size.milliCpus(),
                                Capacity::cores),
                        new Resource(
                                "Memory",
                                used.map(Usage::memoryBytes).orElse(null),
                                promised.memoryBytes(),
                                size.memoryBytes(),
                                Size::of),
                        new Resource(
                                "Disk",
                                pool.map(PoolHealth::usedBytes).orElse(null),
                                disks(state, node.name()),
                                pool.map(PoolHealth::sizeBytes).orElse(0L),
                                Size::of)),
                Stream.concat(
                                looksAhead ? memoryNow(node, situation).stream() : Stream.empty(),
                                Stream.of(new Fact("UPS", ups(host))))
                        .toList(),
                looksAhead ? losses(node, promised, size, situation) : List.of());
    }

    private static Usage promised(Stream<GuestState> guests) {
        return guests.map(guest -> Usage.declared(guest.spec())).reduce(Usage.NONE, Usage::plus);
    }

    /** Empty while a guest there has never been measured. */
    private static Optional<Usage> used(List<GuestState> guests, NodeState node) {
        List<Usage> each = guests.stream()
                .filter(guest -> guest.mayRunOn(node.name()))
                .map(guest -> guest.plan().usage())
                .toList();
        return each.stream().anyMatch(Objects::isNull)
                ? Optional.empty()
                : Optional.of(each.stream().reduce(Usage.NONE, Usage::plus));
    }

    /** The disks of machines are thin, and a replica grows with its original. */
    private static long disks(ClusterState state, String node) {
        return state.guests().values().stream()
                .filter(guest -> guest.spec().machine() != null)
                .filter(guest -> guest.mayRunOn(node)
                        || guest.hasNewestVolumeOn(node)
                        || guest.replicas().containsKey(node))
                .flatMap(guest -> guest.spec().machine().disks().stream()
                        .filter(disk -> disk.kind() == MachineDisk.Kind.DISK)
                        .map(disk -> guest.disks().getOrDefault(disk.file(), disk.sizeBytes())))
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .sum();
    }

    private static Optional<Fact> memoryNow(NodeState node, Situation situation) {
        return situation.overview().shareOf(node.name(), null).memoryLeft().stream()
                .mapToObj(bytes -> new Fact("left now", memory(bytes)))
                .findFirst();
    }

    private static List<Loss> losses(NodeState node, Usage promised, Usage size, Situation situation) {
        ClusterState state = situation.state();
        List<Loss> losses = new ArrayList<>();
        for (String other : state.settings().nodes()) {
            if (other.equals(node.name()) || !state.node(other).isLive()) {
                continue;
            }
            if (state.isVoter(other)
                    && !Majority.reached(
                            state.liveVoters() - 1, state.settings().voters().size())) {
                losses.add(new Loss(other, "", "", List.of("The quorum is lost, so no guest fails over.")));
                continue;
            }
            FailoverForecast.Share share = situation.overview().shareOf(node.name(), other);
            Usage after = promised.plus(promised(share.arriving().stream().map(state.guests()::get)));
            losses.add(new Loss(
                    other,
                    share.arriving().isEmpty()
                            ? "No guest comes here."
                            : "This node takes " + String.join(", ", share.arriving()) + ".",
                    left(share, after, size),
                    share.gaps().stream()
                            .map(gap -> situation.masked(gap.guest() + (gap.isCertain() ? " cannot" : " may not")
                                    + " start: " + String.join(", ", gap.reasons()) + "."))
                            .toList()));
        }
        return losses;
    }

    private static String left(FailoverForecast.Share share, Usage promised, Usage size) {
        String memory = share.memoryLeft().isEmpty()
                ? ""
                : "Left: " + memory(share.memoryLeft().getAsLong()) + ". ";
        return size.milliCpus() == 0
                ? memory
                : memory + "Promised: " + cores(promised.milliCpus()) + " of " + cores(size.milliCpus()) + ".";
    }

    private static String memory(long bytes) {
        return (bytes <= 0 ? "no" : Size.of(bytes) + " of") + " memory for more machines";
    }

    private static String cores(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString()
                + (millis == 1000 ? " core" : " cores");
    }

    private static String ups(HostFacts host) {
        if (host == null) {
            return "not known";
        }
        return host.ups() == UpsStatus.NONE
                ? "none is named in its host.yaml"
                : host.ups().says() + (host.charging() ? ", and too little charge for another outage" : "");
    }
}
