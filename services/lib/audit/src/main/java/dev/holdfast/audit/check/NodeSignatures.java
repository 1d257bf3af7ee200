package dev.holdfast.audit.check;

import dev.holdfast.core.event.ClusterEvent.RecordRefused;
import dev.holdfast.core.event.JournalEntry;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.input.Authorship;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.signature.SignedRecord;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Verifies the nodes' signatures that the journal keeps: what counted as a node's word was signed by that node, and what was
 * refused was not, by the keys that the journal itself names there. Whoever writes the chain of hashes anew cannot sign for a
 * node. One signature takes as long as many entries without one, so they are verified beside the reading, on every
 * processor. For one audit.
 */
public final class NodeSignatures {

    /** So many at once that handing them over costs nothing beside them. */
    private static final int BATCH = 64;

    private final Codecs codecs;
    private final Instant from;
    private final String whySkipped;
    private final int processors = Runtime.getRuntime().availableProcessors();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(processors, Thread.ofPlatform().daemon().name("signatures-", 0).factory());
    /** In the order of their entries. */
    private final Deque<Future<Verified>> underWay = new ArrayDeque<>();
    private List<KeptVerdict> batch = new ArrayList<>();
    private Verified verified = Verified.NOTHING;
    private ClusterSettings settings;
    /** Null as long as nothing is signed, or nobody knows by whom. */
    private Authorship authorship;
    /** The newest record, until it is known what was decided on it first; null if nobody had to sign it. */
    private KeptVerdict newest;
    private boolean begun;
    private long skipped;
    private long unsigned;
    private long keysUnknown;

    private NodeSignatures(Codecs codecs, Instant from, String whySkipped) {
        this.codecs = codecs;
        this.from = from;
        this.whySkipped = whySkipped;
    }

    /**
     * From the first record on that was written at that time or later, by its writer's wall clock.
     *
     * @param from {@link Instant#MIN} for all
     */
    public static NodeSignatures since(Codecs codecs, Instant from) {
        return new NodeSignatures(codecs, from, "they are from before " + from);
    }

    /** None. */
    public static NodeSignatures unverified(Codecs codecs, String why) {
        return new NodeSignatures(codecs, Instant.MAX, why);
    }

    /** Whether the journal has named keys so far, or said that there are none. */
    boolean knowsKeys() {
        return settings != null;
    }

    /** The settings that are in force for the records after the newest. */
    void inForce(ClusterSettings now) {
        settings = now;
        authorship = now != null && now.areRecordsSigned() ? new Authorship(codecs, now) : null;
    }

    /** Takes the next entry. */
    void take(JournalEntry entry) {
        settle(entry instanceof JournalDecision decided && decided.decision().event() instanceof RecordRefused);
        if (entry instanceof JournalInput input && SignedRecord.isOn(input.at().topic())) {
            take(input);
        }
    }

    private void take(JournalInput input) {
        begun = begun || !input.recordedAt().isBefore(from);
        if (settings == null) {
            keysUnknown++;
        } else if (authorship == null) {
            unsigned++;
        } else if (!begun) {
            skipped++;
        } else {
            newest = new KeptVerdict(input.entry(), Consumed.of(input), authorship, false);
        }
    }

    /** What is decided on a record first says whether it was one that cannot be read. */
    private void settle(boolean unreadable) {
        if (newest == null) {
            return;
        }
        batch.add(newest.unreadable(unreadable));
        newest = null;
        if (batch.size() == BATCH) {
            submit();
        }
        while (underWay.size() > 2 * processors || !underWay.isEmpty() && underWay.peek().isDone()) {
            collect();
        }
    }

    private void submit() {
        List<KeptVerdict> given = batch;
        batch = new ArrayList<>(BATCH);
        underWay.add(threads.submit(
                () -> given.stream().map(KeptVerdict::verify).reduce(Verified.NOTHING, Verified::and)));
    }

    private void collect() {
        try {
            verified = verified.and(underWay.remove().get());
        } catch (ExecutionException failed) {
            throw new IllegalStateException("signatures could not be verified: " + failed.getCause(), failed.getCause());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while signatures were verified", ending);
        }
    }

    /** What was found so far; the newest are still under way. */
    Verified soFar() {
        return verified;
    }

    /** What was found in all that was taken. */
    Verified all() {
        settle(false);
        if (!batch.isEmpty()) {
            submit();
        }
        while (!underWay.isEmpty()) {
            collect();
        }
        return verified;
    }

    /** What was not verified, and why. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (unsigned > 0) {
            notes.add(unsigned + " heartbeats and reports are not signed: the cluster was made without access control, so nothing "
                    + "proves which node wrote them");
        }
        if (keysUnknown > 0) {
            notes.add(keysUnknown + " heartbeats and reports precede the first settings or checkpoint: there are no keys "
                    + "to verify them with");
        }
        if (skipped > 0) {
            notes.add("the signatures of " + skipped + " heartbeats and reports were not verified: " + whySkipped);
        }
        return notes;
    }

    /** Ends its threads. */
    void close() {
        threads.shutdownNow();
    }
}
