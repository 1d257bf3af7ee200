package dev.holdfast.qemu.monitor;

import java.io.Closeable;
import java.io.IOException;
import java.util.function.Consumer;

/** A connection to QEMU's monitor (QMP). Commands are sent and not waited for: what becomes of them are events. */
public final class Monitor implements Closeable {

    private final LineSocket qemu;

    /** @throws IOException if QEMU is not there, or not yet */
    public Monitor(MachineSockets sockets) throws IOException {
        qemu = new LineSocket(sockets.monitor());
        try {
            // Its greeting. Until this command every other one is refused.
            qemu.read();
            qemu.write("{\"execute\":\"qmp_capabilities\"}");
            stayAfterShutdown();
            askStatus();
        } catch (IOException gone) {
            qemu.close();
            throw gone;
        }
    }

    /** Hands on every event, every refusal, and the answers to what is asked here; returns once it has ended. */
    public void follow(Consumer<QemuMessage> listener) {
        try {
            for (QemuMessage message = qemu.read(); message != null; message = qemu.read()) {
                if (message.event().isPresent() || message.error().isPresent() || message.text("status").isPresent()
                        || message.number("rd_bytes").isPresent()) {
                    listener.accept(message);
                }
            }
        } catch (IOException closed) {
            // By us, or with the process.
        }
    }

    /** Has it say what the machine is doing. */
    public void askStatus() throws IOException {
        qemu.write("{\"execute\":\"query-status\"}");
    }

    /** Has it say how much the machine has read and written. */
    public void askDiskCounters() throws IOException {
        qemu.write("{\"execute\":\"query-blockstats\"}");
    }

    /** Presses the power button. */
    public void powerButton() throws IOException {
        qemu.write("{\"execute\":\"system_powerdown\"}");
    }

    /** Pulls the plug; QEMU writes what it still holds and ends. */
    public void quit() throws IOException {
        qemu.write("{\"execute\":\"quit\"}");
    }

    /** Has it stand still, and then say so: by that answer, all that it wrote is in its files. */
    public void pause() throws IOException {
        qemu.write("{\"execute\":\"stop\"}");
        askStatus();
    }

    /** Has a machine run on that stands still. */
    public void goOn() throws IOException {
        qemu.write("{\"execute\":\"cont\"}");
    }

    /** Wakes a machine that has suspended itself to memory. */
    public void wake() throws IOException {
        qemu.write("{\"execute\":\"system_wakeup\"}");
    }

    /** Has the network cards tell the switches where they are now: after a boot on another node nobody else does. */
    public void announce() throws IOException {
        qemu.write("{\"execute\":\"announce-self\",\"arguments\":{\"initial\":50,\"max\":550,\"rounds\":5,\"step\":100}}");
    }

    /** QEMU then stays when its system has shut down, until it is told to quit. */
    private void stayAfterShutdown() throws IOException {
        qemu.write("{\"execute\":\"set-action\",\"arguments\":{\"shutdown\":\"pause\"}}");
    }

    @Override
    public void close() throws IOException {
        qemu.close();
    }
}
