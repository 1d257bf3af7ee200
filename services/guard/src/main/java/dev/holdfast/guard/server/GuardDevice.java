package dev.holdfast.guard.server;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.guard.watchdog.DeviceFeeder;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The watchdog device as the guard uses it. Without one, stopping does nothing. */
final class GuardDevice {
    /** Null without a device. */
    private final DeviceFeeder feeder;

    GuardDevice(Optional<DeviceFeeder> feeder) {
        this.feeder = feeder.orElse(null);
    }

    boolean exists() {
        return feeder != null;
    }

    boolean isTested() {
        return feeder != null && feeder.isPaused();
    }

    /** @param guestsDead whether all that was started is proven dead */
    void describe(boolean guestsDead, Asker asker) {
        if (feeder == null) {
            refuseAsMissing(asker);
        } else if (!guestsDead) {
            asker.refuse(Refusal.GUESTS_ALIVE, "processes of guests are not yet proven dead");
        } else {
            try {
                asker.answer(new Reply.Device(feeder.examine()));
            } catch (IOException refused) {
                asker.refuse(Refusal.INVALID, refused.getMessage());
            }
        }
    }

    void test(boolean begins, int guests, Asker asker) {
        if (feeder == null) {
            refuseAsMissing(asker);
        } else if (!begins) {
            feeder.resume();
            asker.answer(new Reply.Done());
        } else if (guests > 0) {
            asker.refuse(Refusal.GUESTS_ALIVE, guests + " guests are not yet proven dead");
        } else {
            try {
                feeder.pause();
                asker.answer(new Reply.Done());
            } catch (IOException failed) {
                asker.refuse(Refusal.INVALID, failed.getMessage());
            }
        }
    }

    /** See {@link DeviceFeeder#feed}. */
    Duration feed(GuardLease.Renewal renewal, Duration now) throws IOException {
        return feeder.feed(renewal, now);
    }

    /** Only when everything that was started is proven dead. */
    void stop() {
        if (feeder != null) {
            feeder.stop();
        }
    }

    private static void refuseAsMissing(Asker asker) {
        asker.refuse(Refusal.INVALID, "the guard has no watchdog device");
    }
}
