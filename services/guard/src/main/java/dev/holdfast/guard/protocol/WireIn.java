package dev.holdfast.guard.protocol;

import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.host.clock.ClockReading;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.network.Tap;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.ProcessIdentity;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Takes fields off a frame in the order {@link WireOut} put them there. Reading past the end throws
 * {@link BufferUnderflowException}; a count can never make it allocate more than the frame could hold.
 */
final class WireIn {

    private final ByteBuffer bytes;

    WireIn(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    int remaining() {
        return bytes.remaining();
    }

    boolean flag() {
        return bytes.get() != 0;
    }

    int tag() {
        return bytes.get() & 0xff;
    }

    int number() {
        return bytes.getInt();
    }

    long longNumber() {
        return bytes.getLong();
    }

    String text() {
        byte[] encoded = new byte[count()];
        bytes.get(encoded);
        return new String(encoded, StandardCharsets.UTF_8);
    }

    String textOrNull() {
        return flag() ? text() : null;
    }

    <T> List<T> list(Supplier<T> element) {
        List<T> values = new ArrayList<>();
        for (int left = count(); left > 0; left--) {
            values.add(element.get());
        }
        return values;
    }

    <T> Map<String, T> map(Supplier<T> value) {
        Map<String, T> values = new HashMap<>();
        for (int left = count(); left > 0; left--) {
            String key = text();
            values.put(key, value.get());
        }
        return values;
    }

    Duration duration() {
        return Duration.ofNanos(longNumber());
    }

    Map<String, Long> numbers() {
        return map(this::longNumber);
    }

    private ClockReading clocks() {
        return new ClockReading(longNumber(), longNumber());
    }

    TimeLeft timeLeft() {
        return new TimeLeft(clocks(), duration());
    }

    PresentIncarnation present() {
        return new PresentIncarnation(incarnation(), clocks(), numbers());
    }

    PresentIncarnation presentOrNull() {
        return flag() ? present() : null;
    }

    Incarnation incarnation() {
        return new Incarnation(longNumber(), longNumber());
    }

    Incarnation incarnationOrNull() {
        return flag() ? incarnation() : null;
    }

    ProcessIdentity process() {
        return new ProcessIdentity(number(), longNumber());
    }

    ProcessIdentity processOrNull() {
        return flag() ? process() : null;
    }

    List<ProcessIdentity> processes() {
        return list(this::process);
    }

    GuestAddress addressOrNull() {
        return flag() ? new GuestAddress(text(), text(), number()) : null;
    }

    Account accountOrNull() {
        return flag() ? new Account(longNumber(), longNumber(), list(this::longNumber)) : null;
    }

    ResourceLimits limitsOrNull() {
        return flag() ? ResourceLimits.builder()
                .set(ResourceLimits::memoryBytes, flag() ? longNumber() : null)
                .set(ResourceLimits::milliCpus, flag() ? number() : null)
                .build() : null;
    }

    List<Tap> taps(boolean withVlans) {
        return list(() -> new Tap(text(), text(), longNumber(), withVlans ? number() : Tap.NO_VLAN));
    }

    NodeRoles rolesOrNull() {
        return flag() ? new NodeRoles(flag(), flag(), flag(), flag()) : null;
    }

    Exit exit() {
        return new Exit(number(), number());
    }

    <E extends Enum<E>> E constant(E[] values) {
        int ordinal = tag();
        if (ordinal >= values.length) {
            throw new IllegalArgumentException("unknown constant " + ordinal + " of " + values[0].getDeclaringClass());
        }
        return values[ordinal];
    }

    /** A number of elements, each of at least one byte. */
    private int count() {
        int count = number();
        if (count < 0 || count > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}
