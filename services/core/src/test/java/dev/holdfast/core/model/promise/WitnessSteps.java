package dev.holdfast.core.model.promise;

import dev.holdfast.core.model.Model;
import dev.holdfast.core.model.promise.Setting.Fault;
import dev.holdfast.core.promise.Promise;
import dev.holdfast.core.promise.ServicesState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What a witness can do next, and the datagrams between it and x. Its guard takes the steps of {@code PromiseExchange}. */
final class WitnessSteps {
    /** The numbers of the first heartbeat that named x, and of the next one. */
    private static final long SINCE = 1;

    private static final long NEXT = 2;

    private final Setting setting;
    private final Rules rules;
    private final Reader reader;
    private final HolderSteps holder;

    WitnessSteps(Setting setting, Rules rules, Reader reader, HolderSteps holder) {
        this.setting = setting;
        this.rules = rules;
        this.reader = reader;
        this.holder = holder;
    }

    /** Each is armed, and has promised nothing. */
    List<Witness> beginning() {
        return setting.witnesses().stream()
                .map(faults -> new Witness(
                        setting.witnesses().indexOf(faults),
                        1,
                        Duration.ZERO,
                        Promise.NONE,
                        new Witness.Beats(List.of(), null, false, true),
                        Witness.Datagrams.NONE,
                        new Witness.Word(
                                1, 0, faults.contains(Fault.OLD_RELEASE) ? null : Boolean.FALSE, Duration.ZERO)))
                .toList();
    }

    void steps(World world, int place, Model.Steps<World> steps) {
        Witness witness = world.witnesses().get(place);
        if (rules.mayPromise(witness.beats().armed() && !isOld(witness))) {
            asks(world, place, steps);
        }
        if (witness.datagrams().yes() && mayAsk(world)) {
            steps.to(
                    "a slow yes arrives",
                    promised(world, place, witness.datagrams().slow()));
        }
        heartbeats(world, place, steps);
        log(world, place, steps);
        restarts(world, place, steps);
    }

    private boolean isOld(Witness witness) {
        return setting.has(witness, Fault.OLD_RELEASE)
                != (witness.incarnation() > 1 && setting.has(witness, Fault.CHANGES_RELEASE));
    }

    private boolean mayAsk(World world) {
        return world.x().guard().deadline() != null && holder.guardWorks(world);
    }

    private void asks(World world, int place, Model.Steps<World> steps) {
        Witness witness = world.witnesses().get(place);
        Witness.Datagrams datagrams = witness.datagrams();
        if (mayAsk(world)) {
            Asked ask = Asked.of(
                    world.x().guard().lease().ask(Reader.X_AT_FIRST, Rules.NOW, Duration.ZERO, ServicesState.RUNNING));
            Witness asked = witness.with(witness.promise().asked(ask.duration(), Rules.NOW));
            steps.to("x asks, and gets no yes", world.with(place, asked));
            if (rules.saysYes(asked)) {
                steps.to("x asks, and gets a yes", promised(world.with(place, asked), place, ask));
            }
            if (setting.has(witness, Fault.SLOW_DATAGRAMS)) {
                steps.to(
                        "x sends a slow ask",
                        world.with(place, witness.with(new Witness.Datagrams(ask, false, datagrams.held()))));
            }
        }
        if (datagrams.slow() != null) {
            Witness asked =
                    witness.with(witness.promise().asked(datagrams.slow().duration(), Rules.NOW));
            boolean yes = datagrams.yes() || rules.saysYes(asked);
            steps.to(
                    "a slow ask arrives",
                    world.with(place, asked.with(new Witness.Datagrams(datagrams.slow(), yes, datagrams.held()))));
        }
    }

    private World promised(World world, int place, Asked answered) {
        Witness witness = world.witnesses().get(place);
        String name = Reader.WITNESSES.get(place);
        Asked held = Asked.of(world.lease()
                .promised(name, rules.counted(answered).ask())
                .promises()
                .get(name));
        Witness.Datagrams next = new Witness.Datagrams(
                witness.datagrams().slow(), witness.datagrams().yes(), held.isWorthless() ? null : held);
        return holder.renewed(world.with(place, witness.with(next)));
    }

    private void heartbeats(World world, int place, Model.Steps<World> steps) {
        Witness witness = world.witnesses().get(place);
        Witness.Beats beats = witness.beats();
        long ackedSeq = beats.landedSince() ? SINCE : 0;
        if (!setting.has(witness, Fault.SLOW_LOG)) {
            steps.to("a witness writes a heartbeat", landed(sent(world, place, ackedSeq), place));
        } else if (beats.flying().size() < (setting.has(witness, Fault.QUEUE) ? 2 : 1)) {
            steps.to("a witness sends a heartbeat", sent(world, place, ackedSeq));
            if (beats.landedSince()) {
                steps.to("a witness sends one before the acknowledgement", sent(world, place, 0));
            }
        }
    }

    /** A silence that is shorter than lease and watchdog time proves nothing, so its length is left out. */
    private World sent(World world, int place, long ackedSeq) {
        Witness witness = world.witnesses().get(place);
        Witness.Beats beats = witness.beats();
        Boolean promises = null;
        if (!isOld(witness)) {
            Promise next = rules.beforeHeartbeat(witness, NEXT, ackedSeq);
            if (next.namedSince() != SINCE) {
                beats = new Witness.Beats(
                        beats.flying().stream()
                                .map(beat -> beat.outOfSeries(false))
                                .toList(),
                        beats.orphan(),
                        false,
                        beats.armed());
            }
            witness = witness.with(new Promise(next.until(), next.isNamed() ? SINCE : 0, next.confirmed()));
            promises = rules.names(witness);
        }
        Duration waited = witness.waited().compareTo(world.known().silence()) < 0 ? Duration.ZERO : witness.waited();
        List<Witness.Beat> flying = new ArrayList<>(beats.flying());
        flying.add(new Witness.Beat(
                witness.incarnation(), promises, waited, witness.promise().isNamed(), false));
        return world.with(place, witness.with(beats.with(List.copyOf(flying))));
    }

    private void log(World world, int place, Model.Steps<World> steps) {
        Witness witness = world.witnesses().get(place);
        Witness.Beats beats = witness.beats();
        if (!beats.flying().isEmpty()) {
            steps.to("a witness's heartbeat is on the log", landed(world, place));
            steps.to(
                    "a witness's heartbeat is lost", world.with(place, witness.with(beats.with(withoutOldest(beats)))));
        }
        if (beats.orphan() != null) {
            steps.to(
                    "a witness's old heartbeat is on the log",
                    reader.afterBeat(world.with(place, witness.with(beats.withOrphan(null))), place, beats.orphan()));
        }
    }

    private World landed(World world, int place) {
        Witness witness = world.witnesses().get(place);
        Witness.Beats beats = witness.beats();
        Witness.Beat beat = beats.flying().getFirst();
        Witness.Beat orphan = beats.orphan();
        if (orphan != null && orphan.incarnation() == beat.incarnation()) {
            orphan = orphan.outOfSeries(true);
        }
        Witness next = witness.with(new Witness.Beats(withoutOldest(beats), orphan, beat.isSince(), true));
        return reader.afterBeat(world.with(place, next), place, beat);
    }

    private static List<Witness.Beat> withoutOldest(Witness.Beats beats) {
        return List.copyOf(beats.flying().subList(1, beats.flying().size()));
    }

    private void restarts(World world, int place, Model.Steps<World> steps) {
        Witness witness = world.witnesses().get(place);
        if (setting.has(witness, Fault.RESUMES) && witness.beats().armed() && !isOld(witness)) {
            steps.to(
                    "a new process resumes a witness",
                    world.with(place, witness.with(witness.beats().ofNewProcess(true))));
        }
        if (setting.has(witness, Fault.RESTARTS) && witness.incarnation() == 1) {
            Witness next = new Witness(
                    witness.kind(),
                    2,
                    rules.waitedInNewIncarnation(witness.waited()),
                    rules.inNewIncarnation(witness.promise()),
                    witness.beats().ofNewProcess(false),
                    witness.datagrams(),
                    witness.word());
            steps.to("a witness begins an incarnation", world.with(place, next));
            steps.to("a witness's guard restarts", world.with(place, next.with(rules.ofNewGuard())));
        }
    }
}
