package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Asks a running QEMU what the system inside knows its hardware by, and requires that this never changes. */
@NullMarked
final class VmIdentity {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern FORWARD =
            Pattern.compile("Hub -1 \\((net\\d)\\):\\R.*\\R\\s+TCP\\[HOST_FORWARD]\\s+\\d+\\s+\\S+\\s+(\\d+)");

    private final Map<String, String> known = new HashMap<>();
    private final Set<String> takenOut = new HashSet<>();

    /** A card is known by the port that is forwarded to it, and a disk by its file. */
    void check(LedgerGuest guest, GuestState running) throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(guest.sockets(running).people(), TIMEOUT)) {
            require("uuid", info(qemu, "uuid"));
            Map<String, String> ports = new HashMap<>();
            FORWARD.matcher(info(qemu, "usernet"))
                    .results()
                    .forEach(found -> ports.put(found.group(1), found.group(2)));
            assertThat(ports).as("the cards of " + running.name()).isNotEmpty();
            String drives = info(qemu, "block");
            for (String device : info(qemu, "qtree").split("dev: (?=virtio-(net|blk)-pci)")) {
                if (device.startsWith("virtio-net")) {
                    String card = "the card of port " + ports.get(first("netdev = \"(\\w+)\"", device));
                    require(card, first("mac = \"(.*)\"", device) + " in slot " + first("addr = (\\S+)", device));
                } else if (device.startsWith("virtio-blk")) {
                    String file = first(first("drive = \"(\\w+)\"", device) + "\\b.*?(\\w+\\.raw)", drives);
                    requireSerial(file, first("serial = \"(.*)\"", device));
                }
            }
        }
    }

    /** A disk that was taken out is another one when it comes back. */
    private void requireSerial(String file, String serial) {
        if (!takenOut.contains(file)) {
            require("the serial of " + file, serial);
        }
    }

    void isTakenOut(String file) {
        takenOut.add(file);
    }

    private void require(String what, String value) {
        assertThat(value).as("rule 6: " + what).isEqualTo(known.computeIfAbsent(what, _ -> value));
    }

    private static String info(MonitorDialog qemu, String subject) throws IOException {
        return qemu.ask("human-monitor-command", "{\"command-line\":\"info " + subject + "\"}")
                .text("return")
                .orElseThrow();
    }

    private static String first(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }
}
