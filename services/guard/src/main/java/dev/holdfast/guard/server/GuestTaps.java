package dev.holdfast.guard.server;

import dev.holdfast.host.network.BridgedTaps;
import dev.holdfast.host.network.Tap;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Has the interfaces of virtual machines on bridges for as long as they run. One without its QEMU carries nothing, so unlike
 * an address it need not go in time; what a guard leaves behind, the next one removes.
 */
final class GuestTaps {

    private static final long REMOVE_AGAIN_MILLIS = 500;
    /** After that it is left to the next guard: it does no harm, and the guest must not wait for ever. */
    private static final int MOST_TRIES = 10;

    private final BridgedTaps bridges = new BridgedTaps();
    private final Log log;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("taps").daemon().factory());

    GuestTaps(Log log) {
        this.log = log;
    }

    /** Removes what an earlier guard of this machine left: its guests are dead, or will be before anything starts. */
    void removeLeftOver(String machineId) {
        try {
            for (String name : bridges.named(Tap.prefix(machineId))) {
                bridges.remove(name);
                log.say("removed interface " + name + ", which an earlier guard left");
            }
        } catch (IOException cannot) {
            log.say("cannot remove the interfaces of an earlier guard: " + cannot.getMessage());
        }
    }

    /** Those of one run, beside its address. */
    AddressHold with(List<Tap> taps, AddressHold address) {
        return taps.isEmpty() ? address : new Hold(taps, address);
    }

    private final class Hold implements AddressHold {

        private final List<Tap> taps;
        private final AddressHold address;
        private boolean releasing;
        private volatile boolean released;

        Hold(List<Tap> taps, AddressHold address) {
            this.taps = taps;
            this.address = address;
        }

        @Override
        public void take() throws IOException {
            address.take();
            for (Tap tap : taps) {
                bridges.add(tap);
                log.say("made interface " + tap.name() + " on " + tap.bridge());
            }
        }

        @Override
        public void release() {
            address.release();
            if (!releasing) {
                releasing = true;
                thread.execute(() -> remove(1));
            }
        }

        private void remove(int tries) {
            try {
                for (Tap tap : taps) {
                    bridges.remove(tap.name());
                }
                released = true;
            } catch (IOException cannot) {
                log.say("an interface cannot be removed: " + cannot.getMessage());
                if (tries < MOST_TRIES) {
                    thread.schedule(() -> remove(tries + 1), REMOVE_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
                } else {
                    released = true;
                }
            }
        }

        @Override
        public boolean isReleased() {
            return released && address.isReleased();
        }
    }
}
