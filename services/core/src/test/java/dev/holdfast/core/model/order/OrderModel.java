package dev.holdfast.core.model.order;

import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.model.Model;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.CutRule;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The life of one order to cut, in ticks (F3, F11). The node that is to cut may lose the log at any time and regain it, and may read
 * the order long after it was withdrawn. Its device acts at any time within the order's longest time.
 */
final class OrderModel implements Model<OrderModel.World> {
    private static final int PATIENCE = 3;
    private static final int LONGEST = 2;
    private static final int LAST_TICK = 14;
    private static final int NEVER = -1;
    private static final long NUMBER = 1;
    private static final Incarnation FIRST = new Incarnation(1, 1);

    /** The clause that is left out. */
    enum Mistake {
        NONE,
        /** F3: an order is begun whenever the node holds its lease. */
        BEGUN_AT_ANY_TIME,
        /** F11: an order without an answer counts as begun when it is withdrawn. */
        NO_WAIT_FOR_THE_BEGIN,
        /** F11: an order with an answer counts as begun when it was given. */
        ANSWERED_COUNTS_FROM_THE_ORDER,
        /** F11: an answer says that the device is at rest. */
        NO_WAIT_FOR_THE_DEVICE
    }

    /** @param quietAt {@link #NEVER} while the order is open */
    record Order(int orderedAt, int beginBy, int quietAt) {
        boolean isOpen() {
            return quietAt == NEVER;
        }
    }

    /**
     * The node that is to cut.
     *
     * @param sentAt of its newest heartbeat on the log
     * @param begunAt {@link #NEVER} until it begins the order
     */
    record Fencer(int sentAt, int begunAt, boolean hasReadWithdrawal) {}

    /** What became of the victim's power after the order. */
    enum Power {
        AS_THE_ORDER_LEFT_IT,
        RESTORED,
        CUT_AGAIN
    }

    /** @param order null until it is given */
    record World(int now, Order order, Fencer fencer, Power power) {
        World with(Order next) {
            return new World(now, next, fencer, power);
        }

        World with(Fencer next) {
            return new World(now, order, next, power);
        }

        World with(Power next) {
            return new World(now, order, fencer, next);
        }
    }

    private final Mistake mistake;

    OrderModel(Mistake mistake) {
        this.mistake = mistake;
    }

    @Override
    public Collection<World> beginnings() {
        return List.of(new World(0, null, new Fencer(0, NEVER, false), Power.AS_THE_ORDER_LEFT_IT));
    }

    @Override
    public void steps(World world, Steps<World> steps) {
        if (world.now() < LAST_TICK) {
            steps.to("a tick passes", new World(world.now() + 1, world.order(), world.fencer(), world.power()));
        }
        decisionMaker(world, steps);
        fencer(world, steps);
    }

    private void decisionMaker(World world, Steps<World> steps) {
        Order order = world.order();
        if (order == null) {
            steps.to(
                    "a cut is ordered",
                    world.with(new Order(world.now(), world.fencer().sentAt() + PATIENCE, NEVER)));
        } else if (order.isOpen()) {
            steps.to("the order is withdrawn", closed(world, false));
            if (world.fencer().begunAt() != NEVER) {
                steps.to("the order is answered without a proof", closed(world, true));
            }
        } else if (world.now() >= order.quietAt() && world.power() == Power.AS_THE_ORDER_LEFT_IT) {
            steps.to("the power is restored", world.with(Power.RESTORED));
        }
    }

    private World closed(World world, boolean answered) {
        Order order = world.order();
        boolean beginsAtOnce =
                mistake == (answered ? Mistake.ANSWERED_COUNTS_FROM_THE_ORDER : Mistake.NO_WAIT_FOR_THE_BEGIN);
        Duration quietAt = CutRule.quietAt(
                time(order.orderedAt()),
                time(world.now()),
                answered,
                time(beginsAtOnce ? 0 : PATIENCE),
                time(answered && mistake == Mistake.NO_WAIT_FOR_THE_DEVICE ? 0 : LONGEST));
        return world.with(new Order(order.orderedAt(), order.beginBy(), (int) quietAt.toSeconds()));
    }

    private void fencer(World world, Steps<World> steps) {
        Fencer fencer = world.fencer();
        Order order = world.order();
        steps.to(
                "its heartbeat is acknowledged",
                world.with(new Fencer(world.now(), fencer.begunAt(), fencer.hasReadWithdrawal())));
        if (order == null) {
            return;
        }
        if (!order.isOpen()) {
            steps.to("it reads the withdrawal", world.with(new Fencer(fencer.sentAt(), fencer.begunAt(), true)));
        }
        if (fencer.begunAt() == NEVER && mayBegin(world)) {
            steps.to("it begins the order", world.with(new Fencer(fencer.sentAt(), world.now(), false)));
        }
        boolean deviceMayAct = fencer.begunAt() != NEVER && world.now() < fencer.begunAt() + LONGEST;
        if (deviceMayAct && world.power() == Power.RESTORED) {
            steps.to("the device acts", world.with(Power.CUT_AGAIN));
        }
    }

    private boolean mayBegin(World world) {
        Fencer fencer = world.fencer();
        FenceEvent.FenceNode order = new FenceEvent.FenceNode(
                "victim",
                FIRST,
                "silent",
                NUMBER,
                "fencer",
                FIRST,
                0,
                List.of("level"),
                CutPurpose.FAILURE,
                mistake == Mistake.BEGUN_AT_ANY_TIME ? null : time(world.order().beginBy()));
        boolean leaseHeld = world.now() < fencer.sentAt() + PATIENCE;
        CutRule.Facts facts =
                new CutRule.Facts("fencer", FIRST, leaseHeld, fencer.hasReadWithdrawal() ? NUMBER : 0, FIRST, 0);
        return CutRule.judge(order, facts) == CutRule.Verdict.CARRY_OUT && !CutRule.isLate(order, time(world.now()));
    }

    private static Duration time(int ticks) {
        return Duration.ofSeconds(ticks);
    }

    @Override
    public String violation(World world) {
        return world.power() == Power.CUT_AGAIN ? "an old order cuts the power after it was restored" : null;
    }

    @Override
    public String describe(World world) {
        return world.toString();
    }
}
