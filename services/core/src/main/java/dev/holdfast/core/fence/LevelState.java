package dev.holdfast.core.fence;

import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * What is known of one level of a node (F10).
 *
 * @param digest digest of the settings for which this holds
 * @param proof how it is known to cut this node
 * @param reason why it is tested, or why not
 * @param needsTest true if it was seen to be wrong, so that only a test makes it trusted again
 * @param readings the newest reading, by the node that made it; the node's own names its BMC
 * @param lastOn the newest reading of "on" while the node was live; null if there was none
 * @param fresh true if that reading is at most 24 hours of log time old
 * @param offAt log time of a reading of "off" that is not judged yet; null if there is none
 * @param testedAt wall clock of the command of the last test that passed; null if none did
 * @param triedAt wall clock of the command of the last test that began; null if none did
 * @param reasonKey code and values of {@code reason}; null unless a decision gave it under rules 4 or later
 */
public record LevelState(
        String digest,
        LevelProof proof,
        String reason,
        boolean needsTest,
        Map<String, LevelReading> readings,
        LevelReading lastOn,
        boolean fresh,
        Duration offAt,
        Instant testedAt,
        Instant triedAt,
        String reasonKey) {

    /** How long a reading counts, in log time. */
    public static final Duration FRESH_FOR = Duration.ofHours(24);

    public LevelState {
        readings = Sorted.map(readings);
    }

    /** A level of which nothing is known. */
    public static LevelState untested(String digest) {
        return new LevelState(
                digest, LevelProof.NONE, "it was never tested", false, Map.of(), null, false, null, null, null, null);
    }

    public boolean isTested() {
        return proof != LevelProof.NONE;
    }

    /** Whether an order may name it now. */
    public boolean isUsable() {
        return isTested() && fresh;
    }

    /** Why no order may name it now; null if one may. */
    public String whyNotUsed() {
        if (!isTested()) {
            return reason;
        }
        return fresh
                ? null
                : lastOn == null ? "no node has read its power as on yet" : "no node has read its power as on for 24 h";
    }

    public LevelState withProof(LevelProof next, String why, boolean onlyByTest) {
        return withProof(next, why, null, onlyByTest);
    }

    public LevelState withProof(LevelProof next, String why, String key, boolean onlyByTest) {
        return new LevelState(digest, next, why, onlyByTest, readings, lastOn, fresh, offAt, testedAt, triedAt, key);
    }

    public LevelState withReadings(Map<String, LevelReading> next) {
        return new LevelState(
                digest, proof, reason, needsTest, next, lastOn, fresh, offAt, testedAt, triedAt, reasonKey);
    }

    public LevelState withLastOn(LevelReading on, boolean isFresh) {
        return new LevelState(
                digest, proof, reason, needsTest, readings, on, isFresh, offAt, testedAt, triedAt, reasonKey);
    }

    public LevelState withOffAt(Duration next) {
        return new LevelState(
                digest, proof, reason, needsTest, readings, lastOn, fresh, next, testedAt, triedAt, reasonKey);
    }

    public LevelState withTests(Instant passed, Instant begun) {
        return new LevelState(
                digest, proof, reason, needsTest, readings, lastOn, fresh, offAt, passed, begun, reasonKey);
    }
}
