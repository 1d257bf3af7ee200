package dev.holdfast.recovery.host;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.state.Plans;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what planned work asks of this host: each order once, and only what host.yaml allows at that moment. */
final class HostOrders {

    private static final Logger LOG = LoggerFactory.getLogger(HostOrders.class);

    /** So many looks must show an order. Others have read it by then too, and it is none of the past that is being read again. */
    private static final int LOOKS = 3;

    /**
     * What came of an order.
     *
     * @param order its number in a rolling reboot; 0 for the order to go off
     * @param failure null if it succeeded
     */
    record Outcome(long order, String failure) {
        static final Outcome NONE = new Outcome(0, null);

        boolean isFailedPowerOff() {
            return order == 0 && failure != null;
        }
    }

    /** @param line null if it is not allowed */
    private record Order(String id, long number, String line, boolean endsHost) {
        boolean isReboot() {
            return endsHost && number != 0;
        }
    }

    private final String node;
    private final Incarnation incarnation;
    private final Path begun;
    private final Path output;
    private String seen = "";
    private int looks;
    private boolean awaitsReboot;
    private volatile Outcome outcome = Outcome.NONE;

    HostOrders(String node, Incarnation incarnation, NodeFolder folder) {
        this.node = node;
        this.incarnation = incarnation;
        this.begun = folder.run().resolve("last-host-order");
        this.output = folder.logs().resolve("host.log");
    }

    Outcome outcome() {
        return outcome;
    }

    /** Whether it has the order to reboot, and has not begun. */
    boolean awaitsReboot() {
        return awaitsReboot;
    }

    /**
     * Returns at once.
     *
     * @param check whether the log answers and the other nodes are live; a reboot waits for that
     */
    void look(Plans plans, HostFile allowed, RebootCheck.Result check) {
        Order order = orderOf(plans, allowed);
        boolean isSame = order != null && order.id().equals(seen);
        if (isSame && awaitsReboot && check == RebootCheck.Result.AWAITS_NEWS) {
            return;
        }
        looks = isSame ? looks + 1 : 1;
        boolean isReboot = order != null && order.isReboot();
        if (isReboot && looks <= LOOKS && check != RebootCheck.Result.CAN_BE_SPARED) {
            // The first news after a cut may be old, and the order taken back since.
            looks = 1;
        }
        awaitsReboot = isReboot && looks < LOOKS;
        seen = order == null ? "" : order.id();
        if (looks == 1 && outcome.isFailedPowerOff()) {
            outcome = Outcome.NONE;
        }
        if (looks == LOOKS) {
            carryOut(order, plans);
        }
    }

    private void carryOut(Order order, Plans plans) {
        try {
            begin(order, plans.stop() != null && plans.stop().byUps());
        } catch (IOException failed) {
            end(order, failed.getMessage());
        }
    }

    /** This process has stood still. An order that is not begun may be taken back, which it has yet to read. */
    void lookAnew() {
        looks = looks < LOOKS ? 0 : looks;
    }

    private Order orderOf(Plans plans, HostFile allowed) {
        if (plans.stop() != null && plans.stop().switchesOff(node, incarnation)) {
            return new Order("off " + plans.stop().since(), 0, allowed.poweroff(), true);
        }
        RollingReboot reboot = plans.reboot();
        if (reboot == null || !reboot.node().equals(node) || reboot.boot() != incarnation.boot()) {
            return null;
        }
        return switch (reboot.stage()) {
            case UPDATING ->
                new Order(
                        "run " + reboot.order(),
                        reboot.order(),
                        allowed.run().contains(reboot.run()) ? reboot.run() : null,
                        false);
            case REBOOTING -> new Order("reboot " + reboot.order(), reboot.order(), allowed.reboot(), true);
            case WAITING, DRAINING, UPDATED, HALTED -> null;
        };
    }

    private void begin(Order order, boolean byUps) throws IOException {
        if (Files.exists(begun) && Files.readString(begun).equals(order.id())) {
            end(order, order.endsHost() ? null : "the node was restarted while the command ran; see its logs/host.log");
            return;
        }
        AtomicFile.replace(begun, order.id());
        if (order.line() == null) {
            throw new IOException("host.yaml does not allow it");
        }
        HostCommand command = new HostCommand(order.line(), output);
        (order.endsHost() ? command.endHost(byUps) : command.update()).thenAccept(failure -> end(order, failure));
    }

    private void end(Order order, String failure) {
        if (failure != null) {
            LOG.warn("The order '{}' is not carried out: {}", order.id(), failure);
        }
        outcome = new Outcome(order.number(), failure);
    }
}
