package dev.holdfast.node.disk;

import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.takeover.NoticeAnswer;
import dev.holdfast.cluster.takeover.TakeoverNotice;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.node.process.GuardLook;
import dev.holdfast.node.process.ParentWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node down whose cluster was taken over (rule T1). It asks the other voters for a notice before anything starts, and from then on
 * those from which no heartbeat comes.
 */
@NullMarked
public final class TakeoverGate {

    private static final Logger LOG = LoggerFactory.getLogger(TakeoverGate.class);
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(1);
    private static final Duration ROUND_WITHIN = Duration.ofSeconds(4);

    private final NodeConfig config;
    private final NodeFolder folder;
    private final boolean asks;
    private final Consumer<String> end;
    private final Set<String> loggedRefusals = ConcurrentHashMap.newKeySet();
    private volatile Predicate<String> isHeard = _ -> false;

    /**
     * @param asks whether this is the node's process with the HTTP port; the others only read what that one has stored
     * @param end ends this process at once, and is told why
     */
    public TakeoverGate(NodeConfig config, NodeFolder folder, boolean asks, Consumer<String> end) {
        this.config = config;
        this.folder = folder;
        this.asks = asks;
        this.end = end;
    }

    /** Returns only if no takeover is known. If one becomes known later, the guests are killed and the process ends. */
    public void pass() throws IOException {
        Optional<TakeoverNotice> notice = stored();
        // An incarnation that waits for its services must not wait for a silent host too.
        if (notice.isEmpty() && asks && !GuardLook.of(folder.run()).outlivesServices()) {
            notice = askOthers();
        }
        if (notice.isPresent()) {
            obey(notice.get());
            stayDown(notice.get());
        }
        Thread.ofPlatform().daemon().name("takeover-watch").start(this::watch);
    }

    /** Voters whose heartbeats arrive have taken nothing over, and are not asked. */
    public void skip(Predicate<String> heard) {
        isHeard = heard;
    }

    private Optional<TakeoverNotice> stored() throws IOException {
        return TakeoverNotice.known(folder, config.cluster().clusterId());
    }

    private void watch() {
        while (true) {
            LockSupport.parkNanos(BETWEEN_ROUNDS.toNanos());
            try {
                Optional<TakeoverNotice> notice = asks ? askOthers() : stored();
                if (notice.isPresent()) {
                    obey(notice.get());
                    end.accept(
                            "node " + config.node() + " ends: " + notice.get().whyDown(config.node()));
                }
            } catch (IOException | RuntimeException failed) {
                logOnce("Cannot check for a takeover: " + failed);
            }
        }
    }

    private Optional<TakeoverNotice> askOthers() {
        // Nodes may have joined a single voter since its start.
        NodeConfig present = config.cluster().isAlone() ? ConfigFile.readNode(folder.nodeYaml()) : config;
        List<CompletableFuture<Optional<TakeoverNotice>>> answers = TakeoverNotice.signers(present.cluster()).stream()
                .filter(voter -> !voter.equals(config.node()) && !isHeard.test(voter))
                .map(voter -> CompletableFuture.supplyAsync(() -> ask(present, voter), Thread::startVirtualThread)
                        .completeOnTimeout(Optional.empty(), ROUND_WITHIN.toMillis(), TimeUnit.MILLISECONDS))
                .toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).findFirst();
    }

    private Optional<TakeoverNotice> ask(NodeConfig present, String voter) {
        return NoticeAnswer.ask(
                        present.cluster().hostOf(voter), config.cluster().clusterId())
                .map(NoticeAnswer::notice)
                .filter(notice -> isValid(notice, present, voter));
    }

    private boolean isValid(TakeoverNotice notice, NodeConfig present, String from) {
        try {
            Optional<String> refusal = notice.refusal(present, folder);
            refusal.ifPresent(
                    why -> logOnce("A notice of a takeover from the address of " + from + " is ignored: " + why));
            return refusal.isEmpty();
        } catch (IOException unreadable) {
            logOnce("Cannot verify the notice of a takeover: " + unreadable.getMessage());
            return false;
        }
    }

    private void logOnce(String warning) {
        if (loggedRefusals.add(warning)) {
            LOG.warn(warning);
        }
    }

    /** The guests run elsewhere already, so they get no time to stop. The supervisor kills them with their guard. */
    private void obey(TakeoverNotice notice) {
        try {
            if (asks && stored().isEmpty()) {
                notice.store(folder);
            }
        } catch (IOException unwritable) {
            LOG.warn("Cannot store the notice of the takeover; the next start asks again: {}", unwritable.getMessage());
        }
        GuardLook guard = GuardLook.of(folder.run());
        if (guard.outlivesServices() || guard.guests() > 0) {
            new PidFile(folder.run(), "guard").alive().ifPresent(ProcessIdentity::kill);
        }
    }

    private void stayDown(TakeoverNotice notice) throws IOException {
        String why = notice.whyDown(config.node());
        LOG.warn("this node stays down: {}", why);
        ParentWatch.start(() -> end.accept("node " + config.node() + " ends: its parent process is gone"));
        if (asks) {
            EarlyAnswers answers = EarlyAnswers.open(config, folder, Ports.HTTP);
            answers.say(why);
            boolean isUnannounced = TakeoverNotice.prepared(folder).equals(Optional.of(notice));
            answers.serveNotices(
                    _ -> Optional.of(new NoticeAnswer(notice, !hasGuests())).filter(_ -> !isUnannounced));
        }
        while (true) {
            LockSupport.park();
        }
    }

    private boolean hasGuests() {
        return GuardLook.of(folder.run()).guests() > 0;
    }
}
