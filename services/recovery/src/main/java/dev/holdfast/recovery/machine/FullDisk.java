package dev.holdfast.recovery.machine;

import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Helps a machine on that QEMU holds because there was no room on the node for what it wrote, as QEMU does where {@code werror}
 * is not given. Nothing of that is lost: QEMU writes it once it is told to go on, and holds the machine again if that fails.
 */
final class FullDisk {

    private static final Logger LOG = LoggerFactory.getLogger(FullDisk.class);

    private static final String REASON = "the disk of its node is full, so it is paused until there is free space";
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);
    /** After so many tries in a row, the lack of room is not one of a moment. */
    private static final int LASTING_TRIES = 5;

    private final String guest;
    private final Runnable goOn;
    /** From the first time that QEMU holds it until it has run between two tries. */
    private boolean stands;
    private boolean isHeld;
    private boolean isClosed;
    private int tries;

    /** @param goOn tells QEMU to */
    FullDisk(String guest, Runnable goOn) {
        this.guest = guest;
        this.goOn = goOn;
    }

    /** QEMU holds it. */
    synchronized void held() {
        isHeld = true;
        if (!stands) {
            stands = true;
            LOG.warn("{}: {}", guest, REASON);
            Thread.ofVirtual().name("full-disk-" + guest).start(this::help);
        }
    }

    /** It runs again, whoever told it to: one that stands still from now on does so for another reason. */
    synchronized void goesOn() {
        isHeld = false;
    }

    private void help() {
        try {
            do {
                Thread.sleep(BETWEEN_TRIES);
            } while (tryAgain());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean tryAgain() {
        stands = isHeld;
        tries = stands ? tries + 1 : 0;
        if (isHeld && !isClosed) {
            isHeld = false;
            goOn.run();
        }
        return stands;
    }

    /** Why it stands still; empty if it does not. */
    synchronized Optional<String> reason() {
        return stands ? Optional.of(REASON) : Optional.empty();
    }

    /** Whether it has stood still for about ten seconds. */
    synchronized boolean lasts() {
        return tries >= LASTING_TRIES;
    }

    /** It has ended, or somebody else follows it. */
    synchronized void close() {
        isHeld = false;
        isClosed = true;
    }
}
