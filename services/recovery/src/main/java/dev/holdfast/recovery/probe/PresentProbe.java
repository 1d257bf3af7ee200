package dev.holdfast.recovery.probe;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.probe.Probe;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How one run of a guest is asked, by the specification in force: a changed probe counts at once. All else is as the guest
 * was started.
 */
public final class PresentProbe implements Supplier<PresentProbe.Asking> {

    /** A probe, and what its answers mean. */
    record Asking(Probe probe, ProbeTiming timing) {}

    private final GuestSpec started;
    private final Placeholders values;
    private final MachineSockets sockets;
    private final Supplier<Optional<GuestState>> known;
    private boolean knowsFailures;
    private int failuresBefore;
    private boolean answeredBefore;
    private ProbeSpec spec;
    private Asking asking;

    /**
     * @param started as it was started
     * @param values what its placeholders stand for in this run
     * @param sockets of the virtual machine, if it is one
     * @param known the guest as the log shows it by now
     */
    public PresentProbe(
            GuestSpec started, Placeholders values, MachineSockets sockets, Supplier<Optional<GuestState>> known) {
        this.started = started;
        this.values = values;
        this.sockets = sockets;
        this.known = known;
    }

    /** The same object as long as nothing has changed. */
    @Override
    public Asking get() {
        Optional<GuestState> state = known.get();
        // A node that has just started may read the state only while the guest is starting.
        if (!knowsFailures && state.isPresent()) {
            knowsFailures = true;
            failuresBefore = state.get().attempts().inAll(started.restart());
            answeredBefore = state.get().phase() instanceof GuestPhase.Running running
                    && running.runner().epoch() == values.epoch() && running.answering();
            if (failuresBefore > 0) {
                spec = null;
                asking = null;
            }
        }
        ProbeSpec now = state.map(guest -> guest.spec().probe()).orElse(spec == null ? started.probe() : spec);
        // The log does not say which probe was answered. A changed one may have a mistake.
        answeredBefore &= now.equals(started.probe());
        if (!now.equals(spec)) {
            spec = now;
            asking = asking(now);
        }
        return asking;
    }

    /** Whether the log, when {@link #get} first found the guest there, showed this run as answering this probe. */
    public boolean answeredBefore() {
        return answeredBefore;
    }

    /** A probe that fits only what else was changed of the guest has to wait with that for the next start. */
    private Asking asking(ProbeSpec wanted) {
        GuestSpec guest;
        try {
            guest = started.with(GuestSpec::probe, wanted);
        } catch (InvalidGuestSpec ofNextStart) {
            return asking == null ? asking(started.probe()) : asking;
        }
        return new Asking(probe(guest), wanted.timing().after(failuresBefore));
    }

    private Probe probe(GuestSpec guest) {
        try {
            return Probe.of(guest, values, sockets).inNode();
        } catch (InvalidGuestSpec incomplete) {
            return Probe.unusable(guest, incomplete);
        }
    }
}
