package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.migration.TaskResult;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.EnumSet;
import java.util.Set;

/** One end of the connection between source and target of a live migration. Words wait while the two are cut apart. */
final class MigrationChannel {
    private static final long SILENCE_LIMIT = 10 * Chance.SECOND;

    /** What the two say. */
    enum Word {
        PREPARED,
        READY,
        MEMORY,
        LOADED,
        RUN,
        CLOSED
    }

    private final Life life;
    private final Set<Word> said = EnumSet.noneOf(Word.class);
    private final Set<Word> heard = EnumSet.noneOf(Word.class);
    private MigrationChannel other;
    private long heardAt;

    MigrationChannel(Life life) {
        this.life = life;
        this.heardAt = life.world.now();
    }

    /** Returns the other end. */
    MigrationChannel acceptedBy(Life target) {
        other = new MigrationChannel(target);
        other.other = this;
        return other;
    }

    void say(Word word) {
        said.add(word);
    }

    /** Listens, and says whether nothing more will come. */
    boolean isCut() {
        if (isSilent()) {
            return true;
        }
        if (other != null && other.life.isAtWork() && !life.machine.cutPeers.contains(other.life.machine)) {
            heard.addAll(other.said);
            heardAt = life.world.now();
        }
        return heard.contains(Word.CLOSED);
    }

    private boolean isSilent() {
        return life.world.now() - heardAt > SILENCE_LIMIT;
    }

    TaskResult expect(Word word) {
        boolean isCut = isCut();
        if (heard.contains(word)) {
            return TaskResult.DONE;
        }
        return isCut ? TaskResult.failed("the connection ended") : TaskResult.PENDING;
    }
}
