package dev.holdfast.storage.volume;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A pause that counts as broken if the volume is damaged at its end, so that the driver does not store what it has read.
 *
 * @param isSound asked once the guest runs again
 */
public record CheckedPause(Pause pause, BooleanSupplier isSound) implements Pause {

    @Override
    public void before() throws IOException {
        pause.before();
    }

    @Override
    public Held hold(Duration atMost) throws IOException {
        return checked(pause.hold(atMost));
    }

    @Override
    public Held hold(Duration atMost, Moment moment) throws IOException {
        return checked(pause.hold(atMost, moment));
    }

    private Held checked(Held held) {
        return () -> held.release() && isSound.getAsBoolean();
    }
}
