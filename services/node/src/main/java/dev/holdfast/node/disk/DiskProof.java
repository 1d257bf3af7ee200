package dev.holdfast.node.disk;

import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.agent.IncarnationRule.Filed;
import dev.holdfast.heartbeat.IncarnationFile;
import dev.holdfast.heartbeat.KnownBeats;
import dev.holdfast.heartbeat.disk.JoinAnew;
import dev.holdfast.heartbeat.disk.NodePast;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that a node's disk has not gone back, before its broker can vote or lead with an older log. One other voter whose own
 * file knows nothing newer of this node suffices; if one does, only the log that the others serve decides what comes next. While
 * nobody can be asked it waits: a broker alone could do nothing either.
 */
public final class DiskProof {

    private static final Logger LOG = LoggerFactory.getLogger(DiskProof.class);
    private static final Duration AGAIN = Duration.ofMillis(250);
    private static final Duration ELSEWHERE = Duration.ofSeconds(30);
    /** A file that a person makes in the node's folder {@code machine}; it counts once. */
    private static final String TRUSTED = "newest-disk";

    private final NodeConfig config;
    private final NodeFolder folder;
    private final Consumer<String> reasons;
    /** Made when it is needed: most starts do without. */
    private PeerLog log;
    private long askedLogAt = System.nanoTime();
    private String said = "";

    /** @param reasons told why it waits, whenever that changes */
    public DiskProof(NodeConfig config, NodeFolder folder, Consumer<String> reasons) {
        this.config = config;
        this.folder = folder;
        this.reasons = reasons;
    }

    /** Returns once the broker may serve with what is on the disk, which may have been made anew for it. */
    public void await() throws IOException, InterruptedException {
        new BrokerFolder(config, folder).formatForNewVoter();
        try (PeerBeats others = new PeerBeats(config)) {
            while (config.isVoter() && !config.cluster().isAlone() && !JoinAnew.isPending(folder.machine()) && !isSettled(others)) {
                Thread.sleep(AGAIN);
            }
        }
        Optional<JoinAnew> order = JoinAnew.pending(folder.machine());
        if (order.isPresent()) {
            new Joining(config, folder, this::say).carryOut(order.get());
        }
    }

    /** Whether it is known what comes next: the broker, or to join anew, which is ordered then. */
    private boolean isSettled(PeerBeats others) throws IOException {
        if (past().isEmpty()) {
            return true;
        }
        // A person's word, for a cluster whose disks are all images, of different moments.
        if (Files.deleteIfExists(folder.machine().resolve(TRUSTED))) {
            LOG.warn("this disk is trusted to be the newest because the file {} was there", TRUSTED);
            return true;
        }
        Map<String, KnownBeats> answers = others.ask();
        // Read after the answers, and each time: heartbeat may be another process, and go on meanwhile.
        Optional<NodePast> past = past();
        return past.isEmpty() || isSettled(past.get(), others, answers);
    }

    /** Empty for a node that has never begun an incarnation. */
    private Optional<NodePast> past() throws IOException {
        Optional<Filed> filed = new IncarnationFile(folder.machine()).read();
        if (filed.isEmpty()) {
            return Optional.empty();
        }
        String machineId = MachineIdentity.read(folder.identity()).machineId().toString();
        return Optional.of(NodePast.of(config.node(), folder.machine(), machineId, filed.get()));
    }

    private boolean isSettled(NodePast past, PeerBeats others, Map<String, KnownBeats> answers) throws IOException {
        if (answers.isEmpty()) {
            say("no other node answers. One is needed to check whether this disk went back to an older state");
            return mayAskElsewhere() && isSettled(byLog(past)).orElseGet(others::haveBrokers);
        }
        Optional<String> doubt = doubt(past, answers);
        if (doubt.isPresent()) {
            Optional<Boolean> settled = isSettled(byLog(past));
            if (settled.isEmpty()) {
                say(doubt.get());
            }
            return settled.orElse(false);
        }
        // If they serve an older log, this node's would be cut to it. If they serve none yet, theirs is not the longer one.
        return !haveForgotten(past, answers) || isSettled(byLog(past)).orElse(true);
    }

    /** Empty if there is no verdict. */
    private Optional<Boolean> isSettled(Optional<NodePast.Verdict> verdict) throws IOException {
        if (verdict.isEmpty()) {
            return Optional.empty();
        }
        switch (verdict.get()) {
            case NodePast.Verdict.Sound _ -> { }
            case NodePast.Verdict.DiskWentBack back -> {
                LOG.error("the disk of this node went back: {}", back.why());
                JoinAnew.order(folder.machine(), back.why());
            }
            case NodePast.Verdict.Wait wait -> {
                say(wait.why());
                return Optional.of(false);
            }
        }
        return Optional.of(true);
    }

    /** Perhaps the others can be reached on the ports of their brokers alone. It takes seconds, so it is tried now and then. */
    private boolean mayAskElsewhere() {
        boolean isDue = System.nanoTime() - askedLogAt > ELSEWHERE.toNanos();
        askedLogAt = isDue ? System.nanoTime() : askedLogAt;
        return isDue;
    }

    private Optional<String> doubt(NodePast past, Map<String, KnownBeats> answers) {
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue().of(config.node()).filter(past::isContradictedBy).isPresent())
                .findFirst()
                .map(answer -> answer.getKey() + " knows " + NodePast.text(answer.getValue().of(config.node()).orElseThrow())
                        + " of this node, but its disk has only " + past.text() + ": the disk went back. The log of the other nodes "
                        + "decides; two of them must be running");
    }

    private boolean haveForgotten(NodePast past, Map<String, KnownBeats> answers) {
        return answers.values().stream()
                .allMatch(beats -> beats.of(config.node()).filter(past::contradicts).isPresent());
    }

    /** Empty if the others serve no log, or this node went on while it was read. */
    private Optional<NodePast.Verdict> byLog(NodePast past) throws IOException {
        log = log == null ? new PeerLog(config, folder) : log;
        try {
            NodePast.Verdict verdict = past.against(log.node(), log.lacks(past.filed()));
            return past().filter(past::equals).map(same -> verdict);
        } catch (KafkaException | IllegalArgumentException noAnswer) {
            LOG.debug("the log of the others does not answer: {}", noAnswer.toString());
            return Optional.empty();
        }
    }

    private void say(String why) {
        if (!why.equals(said)) {
            LOG.warn("this node cannot start yet: {}", why);
            said = why;
            reasons.accept(why);
        }
    }
}
