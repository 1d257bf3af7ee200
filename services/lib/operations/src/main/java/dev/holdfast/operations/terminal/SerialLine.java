package dev.holdfast.operations.terminal;

import dev.holdfast.host.network.Duplex;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/** The serial line of a machine, in this terminal. */
public final class SerialLine {

    /** Ctrl-], as telnet(1) and virsh(1) have it. */
    private static final int LEAVE = 0x1d;

    /** Without a terminal: how long its last words may take once there is no more input. */
    private static final long LAST_WORDS_MILLIS = 1_000;

    private SerialLine() {}

    /**
     * Joins both until the person leaves, the input ends, or the machine does.
     *
     * @throws IOException if the machine is not there
     */
    public static void join(Path socket, InputStream keys, OutputStream screen) throws IOException {
        join(Duplex.ofUnixSocket(socket), keys, screen, false);
    }

    /** @param isTyped whether a person presses the keys, who has seen all that they want when they leave */
    public static void join(Duplex line, InputStream keys, OutputStream screen, boolean isTyped) throws IOException {
        try (line) {
            Thread reading = Thread.ofVirtual().name("serial-line").start(() -> {
                try {
                    show(line, screen);
                } catch (IOException ended) {
                    // Left, or the machine is off.
                }
            });
            Thread typing = Thread.ofPlatform().daemon().name("keys").start(() -> {
                try {
                    type(keys, line);
                    reading.join(isTyped ? 1 : LAST_WORDS_MILLIS);
                } catch (IOException | InterruptedException ended) {
                    // The other thread has seen it, too.
                }
                reading.interrupt();
            });
            reading.join();
            typing.interrupt();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private static void show(Duplex line, OutputStream screen) throws IOException {
        InputStream in = line.in();
        byte[] bytes = new byte[8192];
        for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
            screen.write(bytes, 0, read);
            screen.flush();
        }
    }

    private static void type(InputStream keys, Duplex line) throws IOException {
        byte[] bytes = new byte[1024];
        for (int read = keys.read(bytes); read >= 0; read = keys.read(bytes)) {
            int until = 0;
            while (until < read && bytes[until] != LEAVE) {
                until++;
            }
            line.out().write(bytes, 0, until);
            if (until < read) {
                return;
            }
        }
    }
}
