package dev.holdfast.core.model.promise;

import dev.holdfast.core.promise.Promise;
import java.time.Duration;
import java.util.List;

/**
 * Another voter, with all that concerns only it and x. All times count from now. It reads each heartbeat of x at once, which
 * proves the most.
 *
 * @param kind its place in the setting; equal ones have the first
 * @param incarnation 1 or 2
 * @param waited since it has known the newest heartbeat of x, in this incarnation
 */
record Witness(
        int kind, int incarnation, Duration waited, Promise promise, Beats beats, Datagrams datagrams, Word word) {
    /**
     * A heartbeat. Numbers are only ever compared with {@link Promise#namedSince}, so that is all that is kept of them.
     *
     * @param promises null for one of release 0.3
     * @param isSince whether it and all later ones have named x
     * @param overtaken whether a later heartbeat is on the log already
     */
    record Beat(int incarnation, Boolean promises, Duration waited, boolean isSince, boolean overtaken) {
        Beat withoutTestimony() {
            return new Beat(incarnation, promises, Duration.ZERO, isSince, overtaken);
        }

        Beat outOfSeries(boolean isOvertaken) {
            return new Beat(incarnation, promises, waited, false, isOvertaken);
        }
    }

    /**
     * @param flying those of its process on the way to the log, oldest first
     * @param orphan one of the process before, or null
     * @param landedSince {@link Beat#isSince} of the newest one of its process on the log
     * @param armed whether one of its incarnation is on the log
     */
    record Beats(List<Beat> flying, Beat orphan, boolean landedSince, boolean armed) {
        Beats with(List<Beat> next) {
            return new Beats(next, orphan, landedSince, armed);
        }

        Beats withOrphan(Beat next) {
            return new Beats(flying, next, landedSince, armed);
        }

        Beats ofNewProcess(boolean staysArmed) {
            return new Beats(
                    List.of(), flying.isEmpty() ? orphan : flying.getLast().outOfSeries(false), false, staysArmed);
        }
    }

    /**
     * @param slow an ask that the network keeps, or null
     * @param yes whether the network keeps a "yes" to it too
     * @param held the newest "yes" that x has, or null
     */
    record Datagrams(Asked slow, boolean yes, Asked held) {
        static final Datagrams NONE = new Datagrams(null, false, null);

        Datagrams after(Duration tick) {
            Asked older = held == null ? null : held.after(tick);
            return new Datagrams(
                    slow == null ? null : slow.after(tick), yes, older == null || older.isWorthless() ? null : older);
        }
    }

    /**
     * What the decision maker knows of a witness.
     *
     * @param refused the incarnation of its last refused heartbeat; 0 for none
     */
    record Word(int incarnation, int refused, Boolean promises, Duration waited) {}

    Witness with(Promise next) {
        return new Witness(kind, incarnation, waited, next, beats, datagrams, word);
    }

    Witness with(Beats next) {
        return new Witness(kind, incarnation, waited, promise, next, datagrams, word);
    }

    Witness with(Datagrams next) {
        return new Witness(kind, incarnation, waited, promise, beats, next, word);
    }

    Witness with(Word next) {
        return new Witness(kind, incarnation, waited, promise, beats, datagrams, next);
    }

    Witness afterBeatOfX() {
        Beats voided = beats.with(
                        beats.flying.stream().map(Beat::withoutTestimony).toList())
                .withOrphan(beats.orphan == null ? null : beats.orphan.withoutTestimony());
        return new Witness(kind, incarnation, Duration.ZERO, promise, voided, datagrams, word);
    }

    Witness after(Duration tick, Duration tickOfX, Duration longestSilence) {
        Duration longer = waited.compareTo(longestSilence) >= 0 ? waited : waited.plus(tick);
        Promise older = new Promise(Setting.after(tick, promise.until()), promise.namedSince(), promise.confirmed());
        return new Witness(kind, incarnation, longer, older, beats, datagrams.after(tickOfX), word);
    }
}
