package dev.holdfast.setup.bringup;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.Attempt;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Brings a cluster up to the point where it decides: links and supervisors if it lives on this host, brokers, topics and
 * first settings on the first time, every node joined. Tells how far it has come, one line each.
 */
public final class BringUp {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);
    /** Whoever is switched on with the others answers by then. */
    private static final Duration TO_START = Duration.ofSeconds(15);

    private final Site site;
    private final Consumer<String> progress;
    private final FailedStarts failedStarts;
    private final long begun = System.nanoTime();

    private BringUp(Site site, Consumer<String> progress) {
        this.site = site;
        this.progress = progress;
        this.failedStarts = new FailedStarts(site instanceof Site.OneHost(LocalCluster cluster) ? cluster.nodes() : List.of(), this::say);
    }

    /**
     * Of a cluster on this host.
     *
     * @param progress told each step as one line of text
     */
    public BringUp(LocalCluster cluster, Consumer<String> progress) {
        this(new Site.OneHost(cluster), progress);
    }

    /**
     * Of a cluster whose nodes have machines of their own, and are started there.
     *
     * @param folder of the cluster's file
     * @param progress told each step as one line of text
     */
    public BringUp(ClusterConfig cluster, ClusterFolder folder, Consumer<String> progress) {
        this(new Site.OwnMachines(cluster, folder), progress);
    }

    /**
     * Starts whatever does not run and is on this host, and waits until all nodes have joined.
     *
     * @throws Failure naming what is missing and where to look, if that takes longer
     */
    public void run(Duration within) {
        List<String> broken = new ArrayList<>();
        if (site instanceof Site.OneHost(LocalCluster cluster)) {
            List<String> started = cluster.start((node, why) -> {
                broken.add(node);
                say(why.getMessage());
            });
            if (!started.isEmpty()) {
                say("switched on " + String.join(", ", started));
            } else if (broken.isEmpty()) {
                say("every node is already on");
            }
        }
        await(site.config().nodes().stream().filter(node -> !broken.contains(node)).toList(), within);
        if (!broken.isEmpty()) {
            throw Failure.failed("not started: " + String.join(", ", broken) + ". See the reason above. The other nodes are up");
        }
    }

    /**
     * Waits until these nodes, which are switched on, have joined.
     *
     * @throws Failure naming what is missing and where to look, if that takes longer
     */
    public void await(List<String> nodes, Duration within) {
        long end = begun + within.toNanos();
        try (ClusterAccess access = site.access()) {
            int all = site.config().voters().size();
            int[] seen = {0};
            awaitBrokers(access, all / 2 + 1, seen, end);
            if (site.isAdministrators()) {
                grantRights(access, end);
            }
            if (site.needsFirstRecords(access)) {
                awaitBrokers(access, all, seen, end);
                writeFirstRecords(access, end);
            }
            awaitJoined(access, nodes, end);
            if (site.isAdministrators()) {
                Attempt.patiently(new AccessLog(access, site.folder(), site.config(), this::say)::read);
            }
        } catch (Failure failure) {
            throw failedStarts.explain(failure);
        }
    }

    /**
     * As {@link #await} for all nodes, of a cluster that has its records and starts with access control for the first time.
     *
     * @param meanwhile runs once the nodes have their rights, before the log is asked whether they have joined
     */
    public void awaitSecured(Runnable meanwhile, Duration within) {
        long end = begun + within.toNanos();
        try (ClusterAccess access = site.access()) {
            awaitBrokers(access, site.config().voters().size() / 2 + 1, new int[] {0}, end);
            grantRights(access, end);
            meanwhile.run();
            awaitJoined(access, site.config().nodes(), end);
            Attempt.patiently(new AccessLog(access, site.folder(), site.config(), this::say)::read);
        }
    }

    /** @throws Failure if fewer voters than that can start */
    private void requireVoters(int wanted) {
        List<String> failing = failedStarts.look();
        if (!failing.isEmpty() && site.config().voters().stream().filter(voter -> !failing.contains(voter)).count() < wanted) {
            throw cannotStart(failing);
        }
    }

    private Failure cannotStart(List<String> nodes) {
        return Failure.noAnswer("not started: " + String.join(", ", nodes) + site.whereToLook(nodes));
    }

    private void awaitBrokers(ClusterAccess access, int wanted, int[] seen, long end) {
        int all = site.config().voters().size();
        boolean[] named = {false};
        boolean ready = Waiting.until(() -> {
            requireVoters(wanted);
            int now = brokers(access);
            if (now < wanted && !named[0] && System.nanoTime() - begun > TO_START.toNanos()) {
                named[0] = true;
                site.missing().awaited().ifPresent(this::say);
            }
            if (now > seen[0]) {
                say(now + " of " + all + " brokers ready");
                seen[0] = now;
            }
            return now >= wanted;
        }, left(end));
        if (!ready) {
            throw notInTime(seen[0] + " of " + all + " brokers are ready", site.config().voters());
        }
    }

    private static int brokers(ClusterAccess access) {
        try {
            return ReadyBrokers.among(access.admin().describeCluster().nodes().get());
        } catch (ExecutionException | KafkaException notYet) {
            return 0;
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while waiting for the brokers");
        }
    }

    private void grantRights(ClusterAccess access, long end) {
        while (true) {
            try {
                new FirstRights(access, site.folder().secrets()).grant(this::say);
                return;
            } catch (Failure failure) {
                if (!isTransient(failure) && failure.exitCode() != ExitCode.NO_ANSWER || left(end).isZero()) {
                    throw failure;
                }
                say("the brokers are not ready yet; trying again");
            }
        }
    }

    /** Again and again while brokers are too busy to answer in time: leaders may still be being elected. */
    private void writeFirstRecords(ClusterAccess access, long end) {
        while (true) {
            try {
                new FirstRecords(access, site.config(), site.folder()).write(this::say);
                site.firstRecordsMade();
                return;
            } catch (Failure failure) {
                if (!isTransient(failure) || left(end).isZero()) {
                    throw failure;
                }
                requireVoters(site.config().voters().size());
                say("the brokers are not ready yet; trying again");
            }
        }
    }

    private static boolean isTransient(Throwable failure) {
        return failure != null && (failure instanceof RetriableException || isTransient(failure.getCause()));
    }

    private void awaitJoined(ClusterAccess access, List<String> nodes, long end) {
        Joined joined = new Joined(access, nodes, (node, incarnation) -> say(node + " joined as " + incarnation));
        if (!Waiting.until(() -> haveJoined(joined), left(end), BETWEEN_LOOKS)) {
            throw notInTime("not joined: " + String.join(", ", joined.missing()),
                    joined.missing());
        }
    }

    /** Nodes that can join are waited for, even if another one cannot start. */
    private boolean haveJoined(Joined joined) {
        if (answered(joined::all)) {
            return true;
        }
        requireVoters(site.config().voters().size() / 2 + 1);
        if (!joined.missing().isEmpty() && failedStarts.look().containsAll(joined.missing())) {
            throw cannotStart(joined.missing());
        }
        return false;
    }

    /** In the first seconds of a cluster leaders are still being elected: no answer is no news then. */
    private static boolean answered(BooleanSupplier question) {
        try {
            return question.getAsBoolean();
        } catch (Failure failure) {
            if (failure.exitCode() == ExitCode.NO_ANSWER) {
                return false;
            }
            throw failure;
        }
    }

    private Failure notInTime(String what, List<String> suspects) {
        return Failure.noAnswer(what + " after " + Duration.ofNanos(System.nanoTime() - begun).toSeconds() + " s"
                + site.missing().awaited().map(text -> ": " + text).orElse("")
                + site.whereToLook(suspects));
    }

    private void say(String text) {
        progress.accept("%5.1f s  %s".formatted((System.nanoTime() - begun) / 1e9, text));
    }

    private static Duration left(long end) {
        return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
    }
}
