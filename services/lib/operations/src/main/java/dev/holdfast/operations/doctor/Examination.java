package dev.holdfast.operations.doctor;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.Timing;
import dev.holdfast.operations.local.FolderTrouble;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.read.AccessReports;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Notice;
import dev.holdfast.view.read.PromisedGuests;
import dev.holdfast.view.read.SlowDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks a cluster over within a limited time, whatever of it answers. */
public final class Examination {

    /** JDK that nodes are built for and tested with. */
    private static final int JDK = 25;

    /** Less than the quarter of a minute after which monitors lose their patience. */
    private static final Duration LOG_WITHIN = Duration.ofSeconds(13);

    private static final Duration RENEW_BEFORE = Duration.ofDays(30);

    private final ClusterConfig config;
    private final Path data;

    /** @param data folder of the cluster, which may hold folders of nodes that are on this machine */
    public Examination(ClusterConfig config, Path data) {
        this.config = config;
        this.data = data;
    }

    public List<Check> run() {
        long begun = System.nanoTime();
        List<Check> checks = new ArrayList<>();
        FutureTask<LogReading> reading = inBackground();
        CompletableFuture<List<Notice>> notices = CompletableFuture.supplyAsync(() -> Notice.of(config), Thread::startVirtualThread);
        CompletableFuture<Map<String, AccessReport>> access =
                CompletableFuture.supplyAsync(() -> AccessReports.of(config, config.nodes()), Thread::startVirtualThread);
        CompletableFuture<PromisedGuests> promised = CompletableFuture.supplyAsync(() -> PromisedGuests.ask(config), Thread::startVirtualThread);
        checks.add(jdk(Runtime.version().feature()));
        List<ReachChecks.Reached> reached = reach();
        notices.join().forEach(notice -> checks.add(Check.note(notice.name(), Check.CLUSTER, notice.says(), notice.advice())));
        reached.forEach(node -> checks.addAll(node.checks()));
        promised.join().byNode().forEach((node, guests) -> checks.add(onPromises(node, guests)));
        SlowDisks.of(config).forEach(disk -> checks.add(DiskChecks.slow(disk)));
        checks.addAll(AccessChecks.of(access.join(), Instant.now()));
        checks.addAll(InstalledChecks.of(reached.stream()
                .filter(node -> node.installed().isPresent())
                .collect(Collectors.toMap(ReachChecks.Reached::node, node -> node.installed().get())), config.reach() instanceof Net));
        reached.forEach(node -> node.installed()
                .ifPresent(text -> checks.addAll(PriorityChecks.of(node.node(), text, config.reach() instanceof Net))));
        reached.forEach(node -> node.installed()
                .ifPresent(text -> checks.addAll(HardwareChecks.of(node.node(), text, config.reach() instanceof Net, Instant.now()))));
        long brokers = reached.stream().filter(ReachChecks.Reached::broker).count();
        if (brokers > 0 && config.reach() instanceof Net) {
            checks.add(links(new LinksClient(new ClusterFolder(data)).answers()));
        }
        if (!Majority.reached((int) brokers, config.voters().size())) {
            checks.add(Check.fail("log", Check.CLUSTER, brokers + " of " + config.voters().size() + " brokers answer",
                    "at least " + Majority.of(config.voters().size()),
                            "start the missing nodes. The cluster makes no decisions without a quorum"));
            disks(checks, Timing.named(config.profile()).beat());
            return checks;
        }
        disks(checks, Timing.named(config.profile()).beat());
        try {
            LogReading read = reading.get(
                    LOG_WITHIN.toNanos() - (System.nanoTime() - begun), TimeUnit.NANOSECONDS);
            checks.add(read.decisions(deciders(reached)));
            checks.addAll(read.checks());
            if (config.nodesForGuests().stream().anyMatch(node -> Files.isDirectory(new ClusterFolder(data).node(node).volumes()))) {
                checks.addAll(StartChecks.discsOnThisMachine(read.state()));
            }
            checks.addAll(BackupChecks.onThisMachine(read.state(), config.nodesForGuests(), new ClusterFolder(data)));
            checks.addAll(AlertChecks.of(read.state().attention(), ReceiversFile.onThisMachine(config, new ClusterFolder(data))));
        } catch (TimeoutException tooLong) {
            checks.add(noAnswer("no answer within " + LOG_WITHIN.toSeconds() + " s"));
        } catch (ExecutionException failed) {
            checks.add(noAnswer(Reason.of(failed.getCause())));
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
        return checks;
    }

    /** Whoever waits for the log is not waited for. */
    private FutureTask<LogReading> inBackground() {
        FutureTask<LogReading> task = new FutureTask<>(() -> {
            try (ClusterAccess access = ClusterAccess.to(config, new ClusterFolder(data))) {
                return LogReading.of(access, config);
            }
        });
        Thread.ofPlatform().daemon().name("doctor-log").start(task);
        return task;
    }

    /** By the word of its guard, which needs no log. */
    private static Check onPromises(String node, List<String> guests) {
        return Check.warn("on-promises", node,
                "the log takes no heartbeats of it; on promises run: " + (guests.isEmpty() ? "no guests" : Cost.some(guests)),
                "the log takes its heartbeats", "leave the hosts on, and mend what the other checks name. Nothing restarts there meanwhile");
    }

    private static Check noAnswer(String what) {
        return Check.fail("log", Check.CLUSTER, what, "the log answers", "run './holdfast status' and read the nodes' logs");
    }

    /** All nodes at once: one that is cut off keeps its askers waiting. */
    private List<ReachChecks.Reached> reach() {
        ReachChecks reach = new ReachChecks(config);
        List<FutureTask<ReachChecks.Reached>> tasks = config.nodes().stream()
                .map(node -> new FutureTask<>(() -> reach.look(node)))
                .toList();
        tasks.forEach(task -> Thread.ofVirtual().start(task));
        List<ReachChecks.Reached> reached = new ArrayList<>();
        for (int i = 0; i < tasks.size(); i++) {
            String node = config.nodes().get(i);
            try {
                reached.add(tasks.get(i).get());
            } catch (ExecutionException failed) {
                reached.add(new ReachChecks.Reached(node, false, Optional.empty(), Optional.empty(), List.of(Check.fail(
                        "ports", node, "cannot check the ports: " + Reason.of(failed.getCause()), "all ports answer",
                        "check the network and the node's host name"))));
            } catch (InterruptedException ending) {
                throw Failure.interrupted();
            }
        }
        return reached;
    }

    private static List<String> deciders(List<ReachChecks.Reached> reached) {
        return reached.stream()
                .filter(node -> node.quorum().filter(Examination::isActive).isPresent())
                .map(ReachChecks.Reached::node)
                .toList();
    }

    /** The second of the fields that a node's quorum service says of itself. */
    private static boolean isActive(String line) {
        String[] fields = line.split("\t", -1);
        return fields.length > 1 && Boolean.parseBoolean(fields[1]);
    }

    private void disks(List<Check> checks, Duration beat) {
        ClusterFolder folder = new ClusterFolder(data);
        for (String node : config.nodes()) {
            NodeFolder here = folder.node(node);
            if (config.reach() instanceof Net) {
                FolderTrouble.of(here).ifPresent(why -> checks.add(Check.fail(
                        "disk", node, why, "readable", "check the disk that holds " + here.root())));
            }
            if (Files.isDirectory(here.kafka()) && Files.isDirectory(here.volumes())) {
                checks.addAll(DiskChecks.of(node, here, beat));
                openFolder(node, here.root()).ifPresent(checks::add);
                DatasetCheck.of(config, node, here).ifPresent(checks::add);
            }
            here.secrets().certificates().entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    // Only of a node that has not reported: the folder may be an old copy.
                    .filter(_ -> checks.stream().noneMatch(check -> check.name().equals("certificate") && check.where().equals(node)))
                    .ifPresent(first -> checks.add(certificate(node, first.getKey(), first.getValue(), Instant.now())));
        }
    }

    /** The first certificate of a node that ends. */
    static Check certificate(String node, String service, Instant end, Instant now) {
        Verdict verdict = end.isBefore(now) ? Verdict.FAIL : end.isBefore(now.plus(RENEW_BEFORE)) ? Verdict.WARN : Verdict.OK;
        return Check.of(verdict, "certificate", node, service + " valid until " + end, "30 d",
                "run './holdfast security renew " + node + "'. It needs no restart");
    }

    /** The first release made the folder as the umask said. */
    private static Optional<Check> openFolder(String node, Path folder) {
        try {
            return Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_READ)
                    ? Optional.of(Check.note("folder", node, "every user can read " + folder,
                            "stop the node, run 'chmod 700 " + folder + "', then start the node"))
                    : Optional.empty();
        } catch (IOException saidByTheDiskChecks) {
            return Optional.empty();
        }
    }

    private static Check links(boolean run) {
        return Check.of(run ? Verdict.OK : Verdict.FAIL, "links", Check.CLUSTER,
                "the relay process between the nodes " + (run ? "runs" : "does not run"), "running",
                "start it with './holdfast up'");
    }

    static Check jdk(int feature) {
        return Check.of(feature == JDK ? Verdict.OK : Verdict.WARN, "jdk", Check.CLUSTER,
                "the command line and the nodes on this host use JDK " + feature, String.valueOf(JDK),
                "use JDK " + JDK + ", the version that Holdfast is tested with");
    }

    /** The worst first, otherwise as they were found. */
    public static List<Check> worstFirst(List<Check> checks) {
        return Stream.of(Verdict.FAIL, Verdict.WARN, Verdict.OK)
                .flatMap(verdict -> checks.stream().filter(check -> check.verdict() == verdict).sorted(Comparator.comparing(check -> !check.isNote())))
                .collect(Collectors.toList());
    }
}
