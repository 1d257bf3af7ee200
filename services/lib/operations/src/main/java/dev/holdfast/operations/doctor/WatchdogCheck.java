package dev.holdfast.operations.doctor;

import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.guard.WatchdogState;
import dev.holdfast.core.guard.WatchdogVerdict;
import dev.holdfast.core.state.NodeState;
import java.util.Optional;

/** Whether the watchdog device of a node is known to reset it in time. */
final class WatchdogCheck {

    private static final String NAME = "watchdog";
    private static final String LIMIT = "a tested hardware device";
    /** The identity in drivers/watchdog/softdog.c of Linux. */
    private static final String SOFTDOG = "Software Watchdog";

    private WatchdogCheck() {}

    /** Empty for a node without a device. */
    static Optional<Check> of(NodeState node) {
        return WatchdogDevice.isNamedBy(node.guardKind()) ? Optional.of(check(node)) : Optional.empty();
    }

    private static Check check(NodeState node) {
        WatchdogState state = node.watchdog() == null ? WatchdogState.NONE : node.watchdog();
        if (state.trial() != null) {
            return Check.note(
                    NAME, node.name(), state.trial().device() + " is being tested", "wait for the end of the test");
        }
        String device = WatchdogDevice.nameIn(node.guardKind());
        String test = "run 'watchdog test " + node.name() + "'";
        String softdog = device.equals(SOFTDOG) ? "; softdog cannot reset a kernel that hangs" : "";
        WatchdogVerdict verdict = state.verdict();
        if (verdict == null || !verdict.device().equals(device) || node.isOfMachineBefore(verdict.incarnation())) {
            return Check.warn(
                    NAME, node.name(), device + " is not tested" + softdog, LIMIT, test + ". It resets the host once");
        }
        if (!verdict.passed()) {
            return Check.fail(
                    NAME,
                    node.name(),
                    device + " is refused: " + verdict.result(),
                    LIMIT,
                    "only the guard protects this node. Check the firmware's settings or use another device, then "
                            + test);
        }
        return softdog.isEmpty()
                ? Check.ok(NAME, node.name(), device + " is tested: " + verdict.result(), LIMIT)
                : Check.warn(
                        NAME,
                        node.name(),
                        device + " is tested" + softdog,
                        LIMIT,
                        "use the watchdog of the board if it has one");
    }
}
