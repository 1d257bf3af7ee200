package dev.holdfast.lab.guest;

import dev.holdfast.host.process.NativeCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes down which QEMU processes of a guest there are on this host, so that {@link DoubleRunChecker} sees whether two ever
 * were at once. They run what their owner brought, which leaves no evidence itself.
 */
final class MachineWitness {

    private static final long LOOK_MILLIS = 100;
    /** The kernel's limit of a process's name. */
    private static final int NAME_LENGTH = 15;

    private final String process;
    private final Path file;
    private final Thread thread;
    private final Map<String, String> known = new HashMap<>();

    private MachineWitness(String guest, Path folder) {
        String name = "vm-" + guest;
        this.process = name.substring(0, Math.min(name.length(), NAME_LENGTH));
        this.file = folder.resolve(guest + ".log");
        this.thread = Thread.ofPlatform().daemon().name("machine-witness").unstarted(this::run);
    }

    static MachineWitness begin(String guest, Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        MachineWitness witness = new MachineWitness(guest, folder);
        witness.thread.start();
        return witness;
    }

    private void run() {
        try {
            while (true) {
                look();
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException over) {
            // Nobody asks any more.
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }

    private void look() throws IOException {
        List<Path> all;
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            all = processes.filter(each -> Character.isDigit(each.getFileName().toString().charAt(0))).toList();
        }
        for (Path each : all) {
            String pid = each.getFileName().toString();
            try {
                // A zombie is dead: it has no memory any more, and so no command line.
                if (Files.readString(each.resolve("comm")).strip().equals(process)
                        && !Files.readString(each.resolve("cmdline"), StandardCharsets.ISO_8859_1).isEmpty()) {
                    boolean first = !known.containsKey(pid);
                    if (first) {
                        known.put(pid, origin(each));
                    }
                    write(first ? "start" : "alive", pid);
                }
            } catch (IOException | UncheckedIOException ended) {
                // Between the list and this.
            }
        }
    }

    /** What the guard has put into its environment. */
    private static String origin(Path process) throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (String variable : Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1).split("\0")) {
            environment.put(variable.replaceAll("=.*", ""), variable.replaceAll("^[^=]*=", ""));
        }
        return "node=" + environment.get("HOLDFAST_NODE") + " epoch=" + environment.get("HOLDFAST_EPOCH");
    }

    private void write(String kind, String pid) throws IOException {
        String line = "%d %s pid=%s %s\n".formatted(
                NativeCalls.clockNanos(NativeCalls.CLOCK_BOOTTIME), kind, pid, known.get(pid));
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    void end() {
        thread.interrupt();
    }
}
