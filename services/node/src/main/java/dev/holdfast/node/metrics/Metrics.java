package dev.holdfast.node.metrics;

import dev.holdfast.core.health.FenceFindings;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.health.LogAge;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Progress;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.replication.CopyStatus;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a node measures, in the text format that Prometheus scrapes. Durations in seconds, sizes in bytes. Everything is
 * looked at when somebody scrapes, in the scraper's thread, and answered from memory: a node that nobody watches spends
 * nothing, and no lock of the heart is taken.
 */
public final class Metrics implements AutoCloseable {

    private static final List<String> PHASES =
            List.of("idle", "promoting", "promoted", "starting", "running", "stopping", "handing", "errored");

    /**
     * What one scrape finds. Cluster, nodes and guests are as the log says.
     *
     * @param beats whether this process beats. If not, another one of the node tells of lease, guard, cluster and pool
     * @param leaseMargin what is left of the lease by the log; zero if it is not held
     * @param guardMargin what is left until the guard kills; zero if it is not armed
     * @param decides whether the decision maker's task is at work here
     * @param copies of the guests that run here
     * @param pool null if there is none, or it was not looked at yet
     * @param cluster empty before the log was read
     * @param certificates when the certificate of each of the node's services ends; empty without access control
     * @param logDisk empty if this node keeps no part of the log, or its disk was not looked at yet
     * @param lag records by which what was read of the log is behind its end; empty if that is not known
     * @param promises empty unless the guard is armed and exchanges promises
     * @param uses of the guests that run here
     */
    public record Sample(
            boolean beats, Duration leaseMargin, Duration guardMargin, boolean decides, List<CopyStatus> copies, PoolHealth pool,
            Optional<ClusterView> cluster, Collection<NodeState> nodes, Collection<GuestState> guests,
            Map<String, Instant> certificates, Optional<LogDiskRoom> logDisk, OptionalLong lag, Optional<PromiseStatus> promises,
            List<GuestUse> uses) {}

    private final PrometheusMeterRegistry registry;
    private final String node;
    private final Supplier<Sample> samples;
    private final Tally tally;
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final Map<String, Family> families = new HashMap<>();

    /** @param samples answers at once */
    public Metrics(PrometheusMeterRegistry registry, String node, Supplier<Sample> samples, Tally tally) {
        this.registry = registry;
        this.node = node;
        this.samples = samples;
        this.tally = tally;
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections.bindTo(registry);
    }

    /**
     * All of it. Only the node that runs a guest speaks of its copies: a series that ends has moved to another node.
     *
     * @param now this machine's wall clock
     */
    public synchronized String text(Instant now) {
        Sample sample = samples.get();
        if (sample.beats()) {
            own(sample);
            promises(sample);
            cluster(sample);
            uses(sample);
            readiness(sample);
            protection(sample);
            fencing(sample);
            backups(sample, now);
            scrubs(sample, now);
            pool(sample, now);
            logDisk(sample);
            certificates(sample, now);
        }
        task(sample);
        copies(sample);
        return registry.scrape();
    }

    private void own(Sample sample) {
        Duration lease = sample.leaseMargin();
        one("holdfast_lease_margin_seconds", "Time left on this node's lease by the log; 0 if it holds none.", seconds(lease));
        one("holdfast_guard_margin_seconds",
                "Time left until the guard kills all guests unless the log or a promise renews the lease; 0 if it is not armed.",
                seconds(sample.promises().map(PromiseStatus::left).orElse(sample.guardMargin())));
        boolean majority = sample.cluster().map(view -> !view.suspended()).orElse(false);
        // What was read last says nothing of a log that does not answer any more: the lease does.
        one("holdfast_quorate", "1 if the log says that a majority of voters is live, and acknowledges this node's heartbeats.",
                flag(majority && (ClusterSettings.usualMargin(sample.cluster().get().settings(), lease).isPositive() || isInHiccup(sample))));
        one("holdfast_frozen", "1 if the log is in doubt and nothing is started.",
                flag(sample.cluster().map(view -> view.frozen() != null).orElse(false)));
    }

    private static boolean isInHiccup(Sample sample) {
        return sample.promises().filter(status -> LogAge.isHiccup(sample.cluster().get().settings(), status.unacknowledged())).isPresent();
    }

    private void promises(Sample sample) {
        Optional<GuardReport> report = sample.promises().map(PromiseStatus::report);
        one("holdfast_on_promises", "1 if the log takes no heartbeats of this node, and promises keep its guests running.",
                flag(sample.promises().filter(PromiseStatus::onPromises).isPresent()));
        gauge("holdfast_promised", "1 if enough voters promise that this node's guests would outlive the log.",
                report.map(own -> Map.of(Tags.of("node", node), flag(own.covered()))).orElse(Map.of()));
        Map<Tags, Integer> working = new HashMap<>();
        Map<Tags, Integer> lost = new HashMap<>();
        report.ifPresent(own -> own.paths().forEach((peer, paths) -> {
            working.put(Tags.of("node", node, "peer", peer), paths.working());
            lost.put(Tags.of("node", node, "peer", peer), paths.lost().size());
        }));
        gauge("holdfast_paths_working", "Network paths on which the guard of that voter answers.", working);
        gauge("holdfast_paths_lost", "Network paths on which the guard of that voter has answered before, and does not now.", lost);
        Map<Tags, Double> silent = new HashMap<>();
        state(sample, List.of()).map(tally.clocks()::current).ifPresent(state -> state.nodes().values().forEach(each ->
                silent.put(Tags.of("node", each.name()), flag(OnPromises.of(state, each).isPresent()))));
        gauge("holdfast_node_on_promises", "1 if the log says that the node is silent while other guards hear its guard.", silent);
    }

    private static Optional<ClusterState> state(Sample sample, Collection<GuestState> guests) {
        return sample.cluster().map(cluster -> cluster.with(
                new Progress(-1, 0),
                sample.nodes().stream().collect(Collectors.toMap(NodeState::name, each -> each)),
                guests.stream().collect(Collectors.toMap(GuestState::name, each -> each))));
    }

    private void task(Sample sample) {
        // Also a node that is no voter says that it is not there.
        if (sample.beats() || sample.decides()) {
            one("holdfast_decision_maker", "1 if the decision maker's task runs on this node.", flag(sample.decides()));
        }
        gauge("holdfast_log_lag_records", "Records of the log that this node has not read yet.", sample.lag().isPresent()
                ? Map.of(Tags.of("node", node), sample.lag().getAsLong()) : Map.of());
    }

    private void certificates(Sample sample, Instant now) {
        Map<Tags, Double> left = new HashMap<>();
        sample.certificates().forEach((service, end) ->
                left.put(Tags.of("node", node, "service", service), seconds(Duration.between(now, end))));
        gauge("holdfast_certificate_valid_seconds",
                "How long the certificate of a service is valid; negative once it has expired. Only with access control.", left);
    }

    private void one(String name, String help, double value) {
        gauge(name, help, Map.of(Tags.of("node", node), value));
    }

    private void cluster(Sample sample) {
        Collection<NodeState> nodes = sample.nodes();
        Collection<GuestState> guests = sample.guests();
        tally.know(nodes.stream().map(NodeState::name).toList(), guests.stream().map(GuestState::name).toList());
        Map<Tags, Integer> states = new HashMap<>();
        nodes.forEach(each -> Arrays.stream(Liveness.values()).forEach(state ->
                states.put(Tags.of("node", each.name(), "state", lower(state)), state == each.liveness() ? 1 : 0)));
        gauge("holdfast_node_state", "1 for the state that the log says the node is in.", states);
        Map<Tags, Integer> phases = new HashMap<>();
        boolean stopped = sample.cluster().filter(view -> view.plans().stop() != null).isPresent();
        List<String> unheard = nodes.stream().filter(NodeState::mayRunUnheard).map(NodeState::name).toList();
        Map<Tags, Double> wanted = new HashMap<>();
        Map<Tags, Double> answering = new HashMap<>();
        guests.forEach(each -> {
            String phase = phase(each.phase());
            PHASES.forEach(name -> phases.put(Tags.of("guest", each.name(), "phase", name), name.equals(phase) ? 1 : 0));
            wanted.put(Tags.of("guest", each.name()), flag(each.isWanted() && !stopped));
            answering.put(Tags.of("guest", each.name()),
                    flag(each.phase() instanceof GuestPhase.Running running && running.answering()
                            && !unheard.contains(running.runner().node())));
        });
        gauge("holdfast_guest_phase", "1 for the phase that the log says the guest is in.", phases);
        gauge("holdfast_guest_wanted", "1 if the guest should run: started by its owner, not in error, and the cluster is not stopped.", wanted);
        gauge("holdfast_guest_answering", "1 if the guest runs and its probe says that it answers.", answering);
    }

    private void uses(Sample sample) {
        perGuest(sample, Family.Kind.COUNTER, "cpu_seconds_total", "Processor time of the guest's processes in this run.", GuestUse::cpuSeconds);
        perGuest(sample, Family.Kind.GAUGE, "memory_bytes", "Memory that the guest's processes hold, without the page cache.",
                GuestUse::memoryBytes);
        perGuest(sample, Family.Kind.COUNTER, "disk_read_bytes_total", "Bytes that the guest has read from disks in this run.",
                GuestUse::readBytes);
        perGuest(sample, Family.Kind.COUNTER, "disk_written_bytes_total", "Bytes that the guest has written to disks in this run.",
                GuestUse::writtenBytes);
        Map<Tags, Long> sizes = new HashMap<>();
        sample.guests().forEach(guest -> guest.disks().forEach((file, bytes) -> sizes.put(Tags.of("guest", guest.name(), "disk", file), bytes)));
        gauge("holdfast_guest_disk_size_bytes", "Size of a virtual machine's disk, as the log says.", sizes);
    }

    private void perGuest(Sample sample, Family.Kind kind, String name, String help, Function<GuestUse, Number> value) {
        Map<Tags, Number> values = new HashMap<>();
        sample.uses().forEach(use -> values.put(Tags.of("guest", use.guest(), "node", node), value.apply(use)));
        values.values().removeIf(Objects::isNull);
        family(kind, "holdfast_guest_" + name, help).set(values);
    }

    private void protection(Sample sample) {
        one("holdfast_disarmed", "1 if the cluster is disarmed, and nothing fails over.",
                flag(sample.cluster().filter(view -> view.plans().disarming() != null).isPresent()));
        gauge("holdfast_guest_mirror_missing", "1 if a machine that should be mirrored runs without a mirror in sync.",
                sample.guests().stream().collect(Collectors.toMap(
                        guest -> Tags.of("guest", guest.name()), guest -> flag(GuestFindings.lacksMirror(guest)))));
    }

    private void readiness(Sample sample) {
        Map<Tags, Integer> gaps = new HashMap<>();
        if (sample.cluster().isPresent() && sample.nodes().stream().anyMatch(each -> each.readiness() != null)) {
            ClusterState state = state(sample, sample.guests()).orElseThrow();
            state.guests().keySet().forEach(guest -> gaps.put(Tags.of("guest", guest), 0));
            FailoverForecast.of(NodeChecks.aged(state, tally.clocks())).forEach(gap -> gaps.put(Tags.of("guest", gap.guest()), 1));
        }
        gauge("holdfast_guest_unprotected", "1 if no other node could start the guest after the loss of its node.", gaps);
    }

    private void fencing(Sample sample) {
        Map<Tags, Double> levels = new HashMap<>();
        sample.cluster().map(ClusterView::settings).map(ClusterSettings::fencing).ifPresent(set -> sample.nodes().forEach(each ->
                set.levelsOf(each.name()).forEach(level -> levels.put(
                        Tags.of("node", each.name(), "level", level.name()),
                        flag(FenceFindings.works(each.name(), each.fencingOrNone().level(level)))))));
        gauge("holdfast_fence_level_ok", "1 if the fence level is tested, and another node last read its power as on.", levels);
        Map<Tags, Double> silences = new HashMap<>();
        Map<String, Duration> longest = tally.silences().all();
        sample.nodes().stream()
                .map(NodeState::name)
                .filter(longest::containsKey)
                .forEach(name -> silences.put(Tags.of("node", name), seconds(longest.get(name))));
        gauge("holdfast_silence_max_seconds", "Longest silence on a moving log that the node came back from, in the last 24 h.", silences);
    }

    private void backups(Sample sample, Instant now) {
        Collection<GuestState> guests = sample.guests();
        BackupMetrics.ALL.forEach(metric -> gauge(metric.name(), metric.help(), metric.of(guests, now)));
    }

    private void scrubs(Sample sample, Instant now) {
        Map<Tags, Double> ages = new HashMap<>();
        Map<Tags, Long> healed = new HashMap<>();
        Map<Tags, Double> damaged = new HashMap<>();
        PoolHealth pool = sample.pool();
        boolean isOnZfs = pool != null && !pool.isFolder();
        for (GuestState guest : sample.guests()) {
            boolean isOwner = guest.hasNewestVolumeOn(node);
            for (boolean live : List.of(false, true)) {
                if (live ? isOwner && guest.spec().machine() != null && !isOnZfs : isOwner || guest.replicas().containsKey(node)) {
                    CopyCheck check = isOnZfs ? CopyCheck.ofPool(node, pool) : guest.replication().check(node, live);
                    Tags tags = Tags.of("guest", guest.name(), "node", node, "copy", live ? "live" : "stored");
                    ages.put(tags, check.provenAt() == null ? Double.POSITIVE_INFINITY : seconds(Duration.between(check.provenAt(), now)));
                    healed.put(tags, check.healed());
                    damaged.put(tags, flag(check.damage() != null));
                }
            }
        }
        gauge("holdfast_scrub_age_seconds", "Time since a scrub last proved the copy; +Inf if none has.", ages);
        gauge("holdfast_scrub_healed_blocks", "Blocks of the copy that scrubs have healed.", healed);
        gauge("holdfast_scrub_damaged", "1 if the copy has damage that is not healed.", damaged);
    }

    private static String phase(GuestPhase phase) {
        return switch (phase) {
            case GuestPhase.Idle idle -> "idle";
            case GuestPhase.Promoting promoting -> "promoting";
            case GuestPhase.Promoted promoted -> "promoted";
            case GuestPhase.Starting starting -> "starting";
            case GuestPhase.Running running -> "running";
            case GuestPhase.Stopping stopping -> "stopping";
            case GuestPhase.Handing handing -> "handing";
            case GuestPhase.Errored errored -> "errored";
        };
    }

    private void copies(Sample sample) {
        List<CopyStatus> copies = sample.copies();
        Map<String, Integer> dropped = new HashMap<>();
        sample.guests().forEach(guest -> dropped.put(guest.name(), guest.replication().dropped()));
        perTarget(copies, Family.Kind.GAUGE, "age_seconds", "Age of the newest copy at the target, on the owner's clock.",
                copy -> copy.age().map(Metrics::seconds).orElse(null));
        perTarget(copies, Family.Kind.GAUGE, "last_transfer_bytes", "Bytes sent by the last transfer that arrived.",
                copy -> copy.age().isPresent() ? copy.bytes() : null);
        perTarget(copies, Family.Kind.GAUGE, "last_transfer_seconds", "Time taken by the last transfer that arrived.",
                copy -> copy.age().isPresent() ? seconds(copy.took()) : null);
        perTarget(copies, Family.Kind.GAUGE, "transfer_bytes", "Bytes sent so far by the transfer under way.",
                copy -> copy.underWay().isPresent() ? copy.underWay().getAsLong() : null);
        perTarget(copies, Family.Kind.GAUGE, "consecutive_failures",
                "Failed transfers since the last that arrived, plus snapshots dropped in a row.",
                copy -> copy.failures() + dropped.getOrDefault(copy.guest(), 0));
        perTarget(copies, Family.Kind.GAUGE, "paused", "1 if a person paused the guest's replication.",
                copy -> flag(copy.paused()));
        perTarget(copies, Family.Kind.COUNTER, "bytes_total", "Bytes sent in this run by transfers that arrived.",
                CopyStatus::allBytes);
        perTarget(copies, Family.Kind.COUNTER, "failures_total", "Failed transfers in this run.", CopyStatus::allFailures);
        Map<Tags, Double> best = new HashMap<>();
        copies.forEach(copy -> copy.age().ifPresent(
                age -> best.merge(Tags.of("guest", copy.guest(), "node", node), seconds(age), Math::min)));
        sample.guests().stream().filter(guest -> guest.completeMirror().isPresent())
                .forEach(guest -> best.replace(Tags.of("guest", guest.name(), "node", node), 0.0));
        gauge("holdfast_replication_rpo_seconds",
                "Data loss window if this node failed now: the age of the newest replica, or 0 with a mirror.", best);
    }

    private void perTarget(
            List<CopyStatus> copies, Family.Kind kind, String name, String help, Function<CopyStatus, Number> value) {
        Map<Tags, Number> values = new HashMap<>();
        copies.forEach(copy -> {
            Number known = value.apply(copy);
            if (known != null) {
                values.put(Tags.of("guest", copy.guest(), "node", node, "target", copy.target()), known);
            }
        });
        family(kind, "holdfast_replication_" + name, help).set(values);
    }

    private void pool(Sample sample, Instant now) {
        PoolHealth pool = sample.pool();
        Tags tags = pool == null ? Tags.empty() : Tags.of("node", node, "pool", pool.pool());
        ofPool(pool, tags, "size_bytes", "Size of the node's pool.", PoolHealth::sizeBytes);
        ofPool(pool, tags, "used_bytes", "Used space in the node's pool.", PoolHealth::usedBytes);
        ofPool(pool, tags, "errors", "Errors of devices and data since they were cleared.", PoolHealth::errors);
        ofPool(pool, tags, "scrub_age_seconds", "Time since the last complete scrub, on this host's wall clock.",
                found -> found.scrubbedAt() == null ? null : seconds(Duration.between(found.scrubbedAt(), now)));
        Map<Tags, Integer> states = new HashMap<>();
        if (pool != null) {
            Arrays.stream(PoolState.values())
                    .forEach(state -> states.put(tags.and("state", lower(state)), state == pool.state() ? 1 : 0));
        }
        gauge("holdfast_pool_state", "1 for the state that the pool is in.", states);
    }

    private void logDisk(Sample sample) {
        Optional<LogDiskRoom> disk = sample.logDisk();
        Tags tags = Tags.of("node", node);
        gauge("holdfast_log_disk_size_bytes", "Size of the log's disk.",
                disk.map(room -> Map.of(tags, room.size())).orElse(Map.of()));
        gauge("holdfast_log_disk_free_bytes", "Free space on the log's disk.",
                disk.map(room -> Map.of(tags, room.free())).orElse(Map.of()));
    }

    private void ofPool(PoolHealth pool, Tags tags, String name, String help, Function<PoolHealth, Number> value) {
        Number known = pool == null ? null : value.apply(pool);
        gauge("holdfast_pool_" + name, help, known == null ? Map.of() : Map.of(tags, known));
    }

    private void gauge(String name, String help, Map<Tags, ? extends Number> values) {
        family(Family.Kind.GAUGE, name, help).set(values);
    }

    private Family family(Family.Kind kind, String name, String help) {
        return families.computeIfAbsent(name, made -> new Family(registry, kind, name, help));
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static double flag(boolean is) {
        return is ? 1 : 0;
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    @Override
    public void close() {
        collections.close();
    }
}
