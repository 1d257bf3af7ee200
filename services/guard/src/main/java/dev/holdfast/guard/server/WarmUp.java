package dev.holdfast.guard.server;

import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardLifecycle;
import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.process.MarkerSearch;
import dev.holdfast.host.process.ProcessIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Goes once through an expiry with a guest that does not exist, before there is any: what the JVM loads for that it reads from a
 * disk, which may hang when it matters.
 */
final class WarmUp {

    private static final ProcessIdentity NOBODY = new ProcessIdentity(Integer.MAX_VALUE, 0);
    private static final Incarnation NEVER = new Incarnation(1, 1);

    private WarmUp() {}

    static void run(ProcessIdentity guard, MarkerSearch markers, GuestGroups groups) {
        Duration now = Duration.ZERO;
        Duration wd = GuardLifecycle.SHORTEST_WD;
        Duration lease = wd.multipliedBy(2);
        HeartbeatNotice first = new HeartbeatNotice(1, 0, lease, new PromiseTimes(lease, lease, wd, wd));
        GuardState state = GuardState.atStart(false, null, Map.of(), now);
        for (GuardInput input : List.of(
                new GuardInput.GuestsDead(),
                new GuardInput.Begin(1, NEVER),
                new GuardInput.Announce(1, NEVER, first),
                new GuardInput.Arm(1, NEVER, lease, wd))) {
            state = GuardLifecycle.decide(state, input, new GuardLifecycle.Now(now, now)).state();
        }
        state = GuardLifecycle.decide(state, new GuardInput.Tick(), new GuardLifecycle.Now(lease, lease)).state();
        GuardLifecycle.decide(state, new GuardInput.GuestsDead(), new GuardLifecycle.Now(lease, lease));
        StartOrder order = new StartOrder(
                "nobody", 1, NEVER, List.of("/bin/true"), Map.of(), Path.of("/"), Path.of("/nobody.log"), null);
        GuestRun run = new GuestRun(order, AddressHold.NONE, groups.of(order), reply -> {}, now, news -> {});
        run.launched(NOBODY);
        new Sweep(guard, markers, List.of(NOBODY), now).look(now);
        NOBODY.kill();
        run.endAsked(now);
        run.look(new Membership.Scan(Map.of(), List.of(), List.of()), false, now);
    }
}
