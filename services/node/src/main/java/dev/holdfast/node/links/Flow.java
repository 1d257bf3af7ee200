package dev.holdfast.node.links;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One direction of one relayed connection.
 *
 * <p>While its direction is cut it reads and drops, and neither an end of stream nor a death passes: the receiver sees
 * nothing at all, as when a cable is pulled. Once something was dropped nothing passes any more, cut or not, because a
 * stream with a hole would be worse than none; {@link RelayedConnection} resets it when the link is whole again.
 */
final class Flow {
    /** Bytes held back by a delay before the sender is made to wait; a slow receiver makes it wait at once. */
    private static final int HELD_LIMIT = 1024 * 1024;

    private final RelayLoop loop;
    private final Faults faults;
    private final RelayedConnection connection;
    private final Direction direction;
    private final End source;
    private final End target;
    private final Deque<ByteBuffer> held = new ArrayDeque<>();
    private final Deque<ByteBuffer> delayed = new ArrayDeque<>();
    /** Of what is held, and of what is delayed. */
    private int heldBytes;
    private int delayedBytes;
    private boolean ended;
    private boolean lost;

    Flow(Relays relays, RelayedConnection connection, Direction direction, End source, End target) {
        this.loop = relays.loop();
        this.faults = relays.faults();
        this.connection = connection;
        this.direction = direction;
        this.source = source;
        this.target = target;
    }

    Direction direction() {
        return direction;
    }

    /** Whether something that was sent will never arrive. */
    boolean hasLost() {
        return lost;
    }

    /** The direction has just been cut: what was under way is lost with it. */
    void cut() {
        if (!held.isEmpty() || !delayed.isEmpty()) {
            lose();
        }
    }

    /** The source has bytes, or has ended. */
    void read() {
        ByteBuffer chunk = loop.chunk();
        try {
            int count = source.read(chunk);
            if (count < 0) {
                end();
            } else {
                pass(chunk.flip());
            }
        } catch (IOException died) {
            sourceDied();
        }
    }

    /** The target can take more of what was held back. */
    void write() {
        try {
            while (!held.isEmpty()) {
                ByteBuffer first = held.peek();
                int written = target.write(first);
                heldBytes -= written;
                loop.held.remove(written);
                if (first.hasRemaining()) {
                    return;
                }
                held.remove();
            }
            target.wantWrite(false);
            source.wantRead(mayRead());
            endWhenEmpty();
        } catch (IOException died) {
            connection.targetDied(this);
        }
    }

    /** From now on everything is swallowed. */
    void lose() {
        lost = true;
        drop();
        target.wantWrite(false);
        source.wantRead(!ended);
    }

    /** Nobody will take what is held. */
    void drop() {
        held.clear();
        loop.held.remove(heldBytes);
        heldBytes = 0;
    }

    private boolean mayRead() {
        int own = heldBytes + delayedBytes;
        return !ended && (own == 0 || own < HELD_LIMIT && !loop.held.areTooMany());
    }

    private boolean swallows() {
        return lost || faults.isCut(direction, connection.port());
    }

    private void pass(ByteBuffer chunk) throws IOException {
        if (swallows()) {
            lose();
            return;
        }
        Duration delay = faults.delay(direction);
        if (!delay.isZero() || !delayed.isEmpty()) {
            passLater(copy(chunk), delay);
            return;
        }
        passNow(chunk);
    }

    private void passNow(ByteBuffer chunk) {
        try {
            if (held.isEmpty()) {
                target.write(chunk);
            }
            if (chunk.hasRemaining()) {
                hold(copy(chunk));
                target.wantWrite(true);
            }
        } catch (IOException died) {
            connection.targetDied(this);
        }
    }

    private void passLater(ByteBuffer chunk, Duration delay) {
        int count = chunk.remaining();
        delayed.add(chunk);
        delayedBytes += count;
        loop.held.add(count);
        source.wantRead(mayRead());
        loop.after(delay, () -> {
            // Not always this chunk: once the delay is shortened, later ones are due sooner.
            ByteBuffer oldest = delayed.remove();
            delayedBytes -= oldest.remaining();
            loop.held.remove(oldest.remaining());
            if (lost || !target.isOpen()) {
                return;
            }
            source.wantRead(mayRead());
            passNow(oldest);
            endWhenEmpty();
        });
    }

    private void hold(ByteBuffer chunk) {
        held.add(chunk);
        heldBytes += chunk.remaining();
        loop.held.add(chunk.remaining());
        source.wantRead(false);
    }

    private void end() {
        ended = true;
        source.wantRead(false);
        if (swallows()) {
            lose();
        } else {
            endWhenEmpty();
        }
    }

    private void endWhenEmpty() {
        if (isOver()) {
            target.endOutput();
            connection.flowEnded();
        }
    }

    private void sourceDied() {
        source.close();
        ended = true;
        if (swallows()) {
            lose();
        } else {
            connection.reset();
        }
    }

    boolean isOver() {
        return ended && !lost && held.isEmpty() && delayed.isEmpty();
    }

    private static ByteBuffer copy(ByteBuffer chunk) {
        return ByteBuffer.allocate(chunk.remaining()).put(chunk).flip();
    }
}
