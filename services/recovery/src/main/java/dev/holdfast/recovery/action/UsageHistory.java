package dev.holdfast.recovery.action;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.UsageSample;
import dev.holdfast.host.network.Tap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What this node's machines have used in the last hours, by what Linux counts for their QEMU. It is kept in memory only. */
final class UsageHistory {

    private static final Duration KEPT = Duration.ofHours(6);

    private final String machineId;
    private final Map<String, Deque<UsageSample>> samples = new HashMap<>();

    UsageHistory(String machineId) {
        this.machineId = machineId;
    }

    synchronized void sample(StartGuest start, int pid, Instant now) {
        try {
            Path process = Path.of("/proc", Integer.toString(pid));
            long cpu = ProcessHandle.of(pid)
                    .flatMap(qemu -> qemu.info().totalCpuDuration())
                    .orElse(Duration.ZERO)
                    .toMillis();
            UsageSample sample = new UsageSample(
                    start.epoch(),
                    now,
                    cpu,
                    sum(process.resolve("status"), "VmRSS") << 10,
                    sum(process.resolve("io"), "read_bytes|write_bytes"),
                    network(start));
            samples.computeIfAbsent(start.guest(), _ -> new ArrayDeque<>()).add(sample);
        } catch (IOException ended) {
            // The graph has a gap there.
        }
    }

    synchronized void forgetOld(Instant now) {
        samples.values()
                .forEach(each -> each.removeIf(
                        sample -> Duration.between(sample.at(), now).abs().compareTo(KEPT) > 0));
        samples.values().removeIf(Deque::isEmpty);
    }

    synchronized String lines(String guest) {
        return samples.getOrDefault(guest, new ArrayDeque<>()).stream()
                .map(sample -> sample.line() + "\n")
                .collect(Collectors.joining());
    }

    private static long sum(Path file, String fields) throws IOException {
        return Pattern.compile("(?m)^(?:" + fields + "):\\s*(\\d+)")
                .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }

    private long network(StartGuest start) throws IOException {
        long bytes = 0;
        for (int card = 0; card < start.spec().machine().network().size(); card++) {
            Path counters = Path.of("/sys/class/net", Tap.name(machineId, start.guest(), card), "statistics");
            for (String direction : Files.exists(counters) ? List.of("rx_bytes", "tx_bytes") : List.<String>of()) {
                bytes += Long.parseLong(
                        Files.readString(counters.resolve(direction)).strip());
            }
        }
        return bytes;
    }
}
