package dev.holdfast.host.network;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Puts one tap back on its bridge. A reload of the host's network takes it off: ifupdown2 releases and downs each port that its
 * configuration does not name, and ifupdown deletes the bridge.
 *
 * <p>It acts only when two checks in a row agree, so that it does not race with such a reload. A tap that is on its bridge and down
 * stays down, because only a person does that.
 */
@NullMarked
public final class TapKeeper {
    private final Tap tap;
    private boolean wasAmiss;
    /** False while somebody else may have put it on the bridge, which gives it the bridge's default VLAN. */
    private boolean hasItsVlan;

    /** What a check has found. */
    public sealed interface State {
        /** It is on its bridge, and up. */
        record Connected() implements State {}

        /** The next check will tell. */
        record Changing() implements State {}

        /** This check has put it on its bridge. */
        record PutBack() implements State {}

        /** @param reason begins with a small letter, and has no full stop */
        record Disconnected(String reason) implements State {}
    }

    public TapKeeper(Tap tap) {
        this.tap = tap;
    }

    public Tap tap() {
        return tap;
    }

    /** Call it about once a second. */
    public State check() {
        boolean mayAct = wasAmiss;
        State state;
        try {
            state = check(mayAct);
        } catch (IOException failed) {
            state = new State.Disconnected(
                    tap.name() + " cannot be put on the bridge " + tap.bridge() + ": " + failed.getMessage());
        }
        wasAmiss = state instanceof State.Changing || state instanceof State.Disconnected;
        hasItsVlan = !wasAmiss;
        return wasAmiss && !mayAct ? new State.Changing() : state;
    }

    private State check(boolean mayAct) throws IOException {
        Link port = Interfaces.link(tap.name()).orElse(null);
        Link bridge = Interfaces.link(tap.bridge()).orElse(null);
        if (port == null) {
            return new State.Disconnected(
                    "its interface " + tap.name() + " was deleted, and only a restart makes a new one");
        }
        if (bridge == null || !bridge.up()) {
            return new State.Disconnected("the bridge " + tap.bridge() + (bridge == null ? " is missing" : " is down"));
        }
        if (tap.vlan() != Tap.NO_VLAN && !BridgedTaps.filtersVlans(tap.bridge())) {
            return new State.Disconnected("the bridge " + tap.bridge() + " does not filter VLANs any more");
        }
        if (port.master() == bridge.index()) {
            if (tap.vlan() != Tap.NO_VLAN && !hasItsVlan) {
                BridgeVlans.confine(port, tap.vlan());
            }
            return port.up()
                    ? new State.Connected()
                    : new State.Disconnected("its interface " + tap.name() + " is down");
        }
        if (!mayAct) {
            return new State.Changing();
        }
        try {
            BridgedTaps.plug(port, bridge, tap.vlan());
        } catch (IOException failed) {
            // On the bridge and down, it would look like a person's wish.
            BridgedTaps.unplug(port);
            throw failed;
        }
        return new State.PutBack();
    }
}
