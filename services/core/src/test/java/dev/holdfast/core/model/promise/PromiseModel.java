package dev.holdfast.core.model.promise;

import dev.holdfast.core.model.Model;
import dev.holdfast.core.promise.Promise;
import java.time.Duration;
import java.util.List;

/** Rules V1 to V6, with R3, R5 and R6. What must never be: the guests of x may start elsewhere, and one of them can still run. */
final class PromiseModel implements Model<World> {
    private final Setting setting;
    private final Rules rules;
    private final HolderSteps holder;
    private final WitnessSteps witnesses;
    private final Duration longestSilence;

    PromiseModel(Setting setting, Rules rules) {
        Reader reader = new Reader(setting, rules);
        this.setting = setting;
        this.rules = rules;
        this.holder = new HolderSteps(setting, rules, reader);
        this.witnesses = new WitnessSteps(setting, rules, reader, holder);
        this.longestSilence = setting.longestSilence();
    }

    @Override
    public List<World> beginnings() {
        return List.of(holder.beginning(witnesses.beginning()));
    }

    @Override
    public String violation(World world) {
        Holder.Guard guard = world.x().guard();
        return world.known().discharged() && guard.started() && guard.deadIn().isPositive()
                ? "x is fenced and its guest can still run"
                : null;
    }

    @Override
    public void steps(World world, Steps<World> steps) {
        if (isOver(world)) {
            return;
        }
        Steps<World> normal = (words, next) -> steps.to(words, normal(next));
        World later = new World(world.x().after(setting.tickOfX()), world.witnesses(), world.known());
        normal.to(
                "a tick passes",
                later.withEach(witness -> witness.after(setting.tickOfWitness(), setting.tickOfX(), longestSilence)));
        holder.steps(world, normal);
        for (int place = 0; place < world.witnesses().size(); place++) {
            if (place == 0
                    || !world.witnesses().get(place).equals(world.witnesses().get(place - 1))) {
                witnesses.steps(world, place, normal);
            }
        }
    }

    /** Nothing of this incarnation will ever run again, fenced or not. */
    private boolean isOver(World world) {
        Holder.Guard guard = world.x().guard();
        return rules.isExpiryFinal()
                && guard.deadline() != null
                && guard.deadIn().isZero();
    }

    private World normal(World world) {
        if (!rules.isExpiryFinal() || !world.x().guard().hasExpired()) {
            return world.sorted();
        }
        return new World(world.x().expired(), world.witnesses(), world.known())
                .withEach(witness -> witness.with(Witness.Datagrams.NONE))
                .sorted();
    }

    @Override
    public String describe(World world) {
        Holder.Guard guard = world.x().guard();
        StringBuilder text = new StringBuilder(
                guard.deadline() == null
                        ? "x is unarmed"
                        : "x's deadline in " + guard.deadline().toMillis());
        text.append(", dead in ").append(guard.deadIn().toMillis());
        for (Witness witness : world.witnesses()) {
            Promise promise = witness.promise();
            text.append(" | waited ")
                    .append(witness.waited().toMillis())
                    .append(", promise of ")
                    .append(promise.until().toMillis());
            text.append(promise.confirmed() ? " confirmed" : promise.isNamed() ? " named" : "");
            text.append(Boolean.TRUE.equals(witness.word().promises()) ? ", log: promised" : ", log: released");
            text.append(" at ").append(witness.word().waited().toMillis());
        }
        return text.toString();
    }
}
