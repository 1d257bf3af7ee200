package dev.holdfast.qemu.monitor;

import dev.holdfast.core.guest.MachineSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** What QEMU is asked and told in a live migration (qapi/migration.json of QEMU). */
public record MigrationMonitor(MonitorDialog qemu) {

    private static final String ADDRESS_BITS = "phys-bits";
    private static final Duration SETTLES_WITHIN = Duration.ofMinutes(1);
    private static final Set<String> ENDED = Set.of("none", "completed", "failed", "cancelled");

    /** What the machine is doing. */
    public String status() throws IOException {
        return qemu.ask("query-status", "{}").text("status").orElse("");
    }

    /** Major and minor, as one number. */
    public long version() throws IOException {
        QemuMessage version = qemu.ask("query-version", "{}");
        return version.number("major").orElseThrow() * 1000
                + version.number("minor").orElseThrow();
    }

    /** What the machine sees of its processor. QEMU leaves out what a host lacks, and migrates all the same. */
    public String processor() throws IOException {
        String property = "{\"path\":" + processorPath() + ",\"property\":\"%s\"}";
        return qemu.ask("qom-get", property.formatted("vendor")).text("return").orElse("")
                + qemu.ask("qom-get", property.formatted("feature-words")).items().stream()
                        .filter(word -> word.number("features").orElse(0) != 0)
                        .map(word -> word.number("cpuid-input-eax").orElse(0) + "."
                                + word.number("cpuid-input-ecx").orElse(0)
                                + word.text("cpuid-register").orElse("")
                                + word.number("features").orElse(0))
                        .sorted()
                        .toList();
    }

    /** Its switches and the width of its addresses, on one line. {@link #processor} lacks those that are kept in MSRs. */
    public String processorProperties() throws IOException {
        String path = processorPath();
        List<String> properties = new ArrayList<>();
        for (QemuMessage property :
                qemu.ask("qom-list", "{\"path\":" + path + "}").items()) {
            String name = property.text("name").orElseThrow();
            if (property.text("type").orElse("").equals("bool") || name.equals(ADDRESS_BITS)) {
                QemuMessage value = qemu.ask("qom-get", "{\"path\":%s,\"property\":\"%s\"}".formatted(path, name));
                properties.add(name + "=" + value.valueAt("/return"));
            }
        }
        return String.join(" ", properties);
    }

    /** Whether it loses nothing with a target of those {@link #processorProperties}. A newer QEMU may know other names. */
    public boolean keepsProcessorWith(String properties) throws IOException {
        Set<String> there = Set.copyOf(List.of(properties.split(" ")));
        return Stream.of(processorProperties().split(" "))
                .allMatch(own -> own.startsWith(ADDRESS_BITS + "=")
                        ? there.contains(own)
                        : own.endsWith("=false") || !there.contains(own.replace("=true", "=false")));
    }

    private String processorPath() throws IOException {
        return MonitorDialog.quoted(
                qemu.ask("query-cpus-fast", "{}").text("qom-path").orElseThrow());
    }

    /** Sends the memory to whoever listens there. A machine that writes faster is slowed, by up to 99 %. */
    public void begin(Path socket, long bytesPerSecond) throws IOException {
        qemu.ask("migrate-set-capabilities", "{\"capabilities\":[{\"capability\":\"auto-converge\",\"state\":true}]}");
        String parameters = """
                {"max-bandwidth":%d,"downtime-limit":%d,"cpu-throttle-increment":20,"max-cpu-throttle":99}""";
        qemu.ask(
                "migrate-set-parameters",
                parameters.formatted(Math.min(bytesPerSecond, 1L << 40), MigrationPause.FIRST_MILLIS));
        qemu.ask("migrate", "{\"uri\":" + MonitorDialog.quoted("unix:" + socket) + "}");
    }

    /** With the numbers transferred, remaining and total. */
    public QemuMessage progress() throws IOException {
        return qemu.ask("query-migrate", "{}");
    }

    /** Waits until no memory is being sent or loaded, and returns what the machine is doing then. */
    public String awaitEnd() throws IOException {
        long end = System.nanoTime() + SETTLES_WITHIN.toNanos();
        while (System.nanoTime() - end < 0) {
            if (ENDED.contains(progress().text("status").orElse("none"))) {
                String status = status();
                if (!status.equals("inmigrate") && !status.equals("finish-migrate")) {
                    return status;
                }
            }
            LockSupport.parkNanos(1_000_000);
        }
        throw new IOException("QEMU does not finish with the memory");
    }

    /** Whether a write has failed, and is to be repeated. */
    public boolean hasFailedWrite() throws IOException {
        return qemu.ask("query-block", "{}").items().stream()
                .anyMatch(drive -> !drive.text("io-status").orElse("ok").equals("ok"));
    }

    /** Has a source run on that has not handed over. */
    public void stay() throws IOException {
        qemu.tell("migrate_cancel", "{}");
        if (awaitEnd().equals("postmigrate")) {
            qemu.ask("cont", "{}");
        }
    }

    /** Has a target run, and tells the switches. */
    public void run() throws IOException {
        qemu.ask("cont", "{}");
        qemu.tell("announce-self", "{\"initial\":20,\"max\":550,\"rounds\":6,\"step\":100}");
    }

    /** Takes a target's forwarded ports as soon as they are free, and their address is there. */
    public void forwardPorts(MachineSpec machine, String address) throws IOException {
        long end = System.nanoTime() + SETTLES_WITHIN.toNanos();
        for (int card = 0; card < machine.network().size(); card++) {
            for (var port : machine.network().get(card).forward().entrySet()) {
                String outside = "net%d tcp:%s:%s".formatted(card, address, port.getKey());
                while (!human("hostfwd_add " + outside + "-:" + port.getValue()).isBlank()) {
                    // An earlier process may have added it.
                    human("hostfwd_remove " + outside);
                    if (System.nanoTime() - end > 0) {
                        throw new IOException("port " + port.getKey() + " of " + address + " is not free");
                    }
                    LockSupport.parkNanos(3_000_000);
                }
            }
        }
    }

    private String human(String line) throws IOException {
        return qemu.ask("human-monitor-command", "{\"command-line\":" + MonitorDialog.quoted(line) + "}")
                .text("return")
                .orElse("");
    }
}
