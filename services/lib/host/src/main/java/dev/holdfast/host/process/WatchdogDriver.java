package dev.holdfast.host.process;

import java.io.IOException;

/** The calls that Linux offers for one watchdog device (Documentation/watchdog/watchdog-api.rst). One thread uses it. */
public interface WatchdogDriver {

    /** The errno of {@link #open} while another process has the device. */
    int BUSY = 16;

    /** Starts the timer. Only one process can have the device open. */
    void open() throws IOException;

    /** Whether the timer goes on when the device is closed without {@link #stop}: WDIOF_MAGICCLOSE. */
    boolean outlivesItsProcess() throws IOException;

    /** Asks for a timeout and returns the one in force, which the driver may have rounded or left as it was. Restarts the timer. */
    int setTimeout(int seconds) throws IOException;

    /** Restarts the timer. */
    void keepAlive() throws IOException;

    /** Stops the timer and closes the device. It is closed also if this fails. */
    void stop() throws IOException;
}
