package dev.holdfast.backup.proof;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.host.process.GuestSecrets;
import dev.holdfast.host.process.Markers;
import dev.holdfast.probe.Probe;
import dev.holdfast.qemu.command.MachineCopy;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The first program in a sandbox: it starts the copy, asks its probe until it answers or ends, and tells each step as a line on
 * stdout. It ends when its stdin is closed, and the whole sandbox ends with it.
 */
final class Starter {

    /** What <code>${volume}</code> stands for. */
    static final Path VOLUME = Path.of("/holdfast/volume");

    static final Path GIVEN = Path.of("/holdfast/given");
    static final String SPEC = "guest.yaml";
    /** Stands for the end of a line within a message. */
    static final char LINE_END = '\u001f';

    static final int MOST_OUTPUT = 8192;

    private static final MachineSockets SOCKETS = new MachineSockets(Path.of("/run/holdfast-machine"));
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    /** The first word of a line; the rest is its text. */
    enum Message {
        STARTED,
        /** The end of what the copy has written so far. */
        OUTPUT,
        /** Why the probe failed. */
        SILENT,
        /** Milliseconds since the start. */
        ANSWERED,
        /** The copy's exit status. */
        EXITED,
        /** What this node lacks. */
        UNFIT,
        /** What the restored files lack. */
        DAMAGED
    }

    private final StringBuilder output = new StringBuilder();
    /** The node does not know those that stand in files of the volume. */
    private final GuestSecrets secrets = new GuestSecrets();

    private boolean cut;

    private Starter() {}

    /** No epoch is ever 0. A guest without an address of its own gets the loopback's. */
    static Placeholders values(GuestSpec spec, String node, String holdfastLib, List<String> allowedPrograms) {
        return new Placeholders(
                spec.name(),
                VOLUME.toString(),
                spec.address() == null ? "127.0.0.1" : spec.address(),
                spec.port(),
                node,
                0,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                holdfastLib,
                allowedPrograms);
    }

    /** Takes the node's name and the folder of Holdfast's jars. */
    public static void main(String[] args) throws InterruptedException {
        Thread.ofPlatform().daemon().start(Starter::endWithNode);
        try {
            GuestSpec spec = spec();
            new Starter().run(spec, values(spec, args[0], args[1], null));
        } catch (IOException | InvalidGuestSpec unfit) {
            say(Message.UNFIT, unfit.getMessage());
        }
        Runtime.getRuntime().halt(0);
    }

    private static void endWithNode() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // That is its end, too.
        }
        Runtime.getRuntime().halt(1);
    }

    private static GuestSpec spec() throws IOException {
        String text = Files.readString(GIVEN.resolve(SPEC));
        return switch (GuestSpecFile.parse(SPEC, text)) {
            case GuestSpecReading.Accepted accepted -> accepted.spec();
            case GuestSpecReading.Refused refused ->
                throw new IOException(refused.problems().getFirst().toString());
        };
    }

    private void run(GuestSpec spec, Placeholders values) throws IOException, InterruptedException {
        if (spec.machine() != null && !hasDisks(spec.machine())) {
            return;
        }
        Probe probe = Probe.of(spec, values, SOCKETS);
        Process copy = start(spec, values);
        long begun = System.nanoTime();
        say(Message.STARTED, "");
        Thread reader = Thread.ofPlatform().daemon().start(() -> read(copy.getInputStream()));
        // An agent that never answers holds a probe up for its whole timeout.
        Thread.ofPlatform().daemon().start(() -> tellEnd(copy, reader));
        while (true) {
            ProbeResult result = probe.ask();
            if (result instanceof ProbeResult.Failing failing) {
                tellOutput();
                say(Message.SILENT, failing.reason());
            } else if (result instanceof ProbeResult.Refusing refusing) {
                // A missing database or table is just what a proof is to find.
                tellOutput();
                say(Message.SILENT, refusing.reason());
            } else if (copy.isAlive()) {
                say(
                        Message.ANSWERED,
                        Long.toString(
                                Duration.ofNanos(System.nanoTime() - begun).toMillis()));
                return;
            }
            Thread.sleep(spec.probe().timing().interval());
        }
    }

    private static boolean hasDisks(MachineSpec machine) {
        try {
            MachineCopy.checkDisks(machine, VOLUME);
            return true;
        } catch (IOException missing) {
            say(Message.DAMAGED, missing.getMessage());
            return false;
        }
    }

    private Process start(GuestSpec spec, Placeholders values) throws IOException {
        // The shell looks for the program along the guest's PATH, as it does under the guard.
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$@\"", "sh"));
        command.addAll(
                spec.machine() == null
                        ? spec.commandWith(values)
                        : MachineCopy.command(spec, VOLUME, values.address(), SOCKETS));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(VOLUME.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true);
        builder.environment().putAll(secrets.environment(spec.environmentWith(values)));
        // Programs count on these three. Without Markers.MACHINE no guard takes it for a guest.
        builder.environment()
                .putAll(Map.of(Markers.GUEST, spec.name(), Markers.NODE, values.node(), Markers.EPOCH, "0"));
        return builder.start();
    }

    private void tellEnd(Process copy, Thread reader) {
        try {
            int status = copy.waitFor();
            reader.join(LAST_WORDS);
            tellOutput();
            say(Message.EXITED, Integer.toString(status));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void read(InputStream from) {
        char[] some = new char[MOST_OUTPUT];
        try (Reader text = new InputStreamReader(from, StandardCharsets.UTF_8)) {
            for (int read = text.read(some); read >= 0; read = text.read(some)) {
                keep(some, read);
            }
        } catch (IOException ended) {
            // What there is of its output is enough.
        }
    }

    private synchronized void keep(char[] some, int count) {
        output.append(some, 0, count);
        cut |= output.length() > MOST_OUTPUT;
        output.delete(0, Math.max(0, output.length() - MOST_OUTPUT));
    }

    /** Without a line whose beginning is lost: the rest of a secret in it could not be masked. */
    private synchronized void tellOutput() {
        int firstEnd = output.indexOf("\n");
        if (!cut || firstEnd >= 0) {
            say(Message.OUTPUT, secrets.masked(output.substring(cut ? firstEnd + 1 : 0)));
        }
    }

    private static void say(Message message, String text) {
        byte[] line =
                (message + " " + String.valueOf(text).replace('\n', LINE_END) + "\n").getBytes(StandardCharsets.UTF_8);
        System.out.write(line, 0, line.length);
        System.out.flush();
    }
}
