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
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Appends fields to a frame. Big-endian numbers, texts in UTF-8 after their length, a flag before what may be null. */
final class WireOut {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    byte[] toByteArray() {
        return bytes.toByteArray();
    }

    WireOut flag(boolean value) {
        bytes.write(value ? 1 : 0);
        return this;
    }

    WireOut tag(int value) {
        bytes.write(value);
        return this;
    }

    WireOut number(int value) {
        for (int shift = 24; shift >= 0; shift -= 8) {
            bytes.write(value >>> shift);
        }
        return this;
    }

    WireOut number(long value) {
        return number((int) (value >>> 32)).number((int) value);
    }

    WireOut text(String value) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        number(encoded.length);
        bytes.write(encoded, 0, encoded.length);
        return this;
    }

    WireOut textOrNull(String value) {
        return value == null ? flag(false) : flag(true).text(value);
    }

    WireOut texts(Collection<String> values) {
        number(values.size());
        for (String value : values) {
            text(value);
        }
        return this;
    }

    WireOut texts(Map<String, String> values) {
        number(values.size());
        for (Map.Entry<String, String> entry : values.entrySet()) {
            text(entry.getKey()).text(entry.getValue());
        }
        return this;
    }

    WireOut duration(Duration value) {
        return number(value.toNanos());
    }

    WireOut numbers(Map<String, Long> values) {
        number(values.size());
        for (Map.Entry<String, Long> entry : values.entrySet()) {
            text(entry.getKey()).number(entry.getValue().longValue());
        }
        return this;
    }

    WireOut clocks(ClockReading value) {
        return number(value.bootNanos()).number(value.rawNanos());
    }

    WireOut timeLeft(TimeLeft value) {
        return clocks(value.readAt()).duration(value.remaining());
    }

    WireOut present(PresentIncarnation value) {
        return incarnation(value.incarnation()).clocks(value.clockOrigin()).numbers(value.orders());
    }

    WireOut presentOrNull(PresentIncarnation value) {
        return value == null ? flag(false) : flag(true).present(value);
    }

    WireOut incarnation(Incarnation value) {
        return number(value.boot()).number(value.k());
    }

    WireOut incarnationOrNull(Incarnation value) {
        return value == null ? flag(false) : flag(true).incarnation(value);
    }

    WireOut process(ProcessIdentity value) {
        return number(value.pid()).number(value.startTicks());
    }

    WireOut processOrNull(ProcessIdentity value) {
        return value == null ? flag(false) : flag(true).process(value);
    }

    WireOut processes(Collection<ProcessIdentity> values) {
        number(values.size());
        for (ProcessIdentity value : values) {
            process(value);
        }
        return this;
    }

    WireOut addressOrNull(GuestAddress value) {
        return value == null
                ? flag(false)
                : flag(true).text(value.interfaceName()).text(value.address()).number(value.prefix());
    }

    WireOut taps(List<Tap> values, boolean withVlans) {
        number(values.size());
        for (Tap value : values) {
            text(value.name()).text(value.bridge()).number(value.user());
            if (withVlans) {
                number(value.vlan());
            }
        }
        return this;
    }

    WireOut accountOrNull(Account value) {
        if (value == null) {
            return flag(false);
        }
        flag(true).number(value.user()).number(value.group()).number(value.groups().size());
        value.groups().forEach(this::number);
        return this;
    }

    WireOut limitsOrNull(ResourceLimits value) {
        if (value == null) {
            return flag(false);
        }
        flag(true).flag(value.memoryBytes() != null);
        if (value.memoryBytes() != null) {
            number(value.memoryBytes().longValue());
        }
        flag(value.milliCpus() != null);
        return value.milliCpus() == null ? this : number(value.milliCpus().intValue());
    }

    WireOut rolesOrNull(NodeRoles roles) {
        return roles == null
                ? flag(false)
                : flag(true).flag(roles.controller()).flag(roles.leadsLog()).flag(roles.decides()).flag(roles.inSync());
    }

    WireOut exit(Exit value) {
        return number(value.code()).number(value.signal());
    }
}
