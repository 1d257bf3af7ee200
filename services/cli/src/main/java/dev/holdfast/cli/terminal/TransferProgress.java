package dev.holdfast.cli.terminal;

import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.output.Size;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Shows progress on stderr: on a terminal in one line that is rewritten, else in a new line for each step and every ten seconds. */
public final class TransferProgress implements ProgressListener.Transfer {

    private static final Duration ON_A_TERMINAL = Duration.ofMillis(200);
    private static final Duration IN_A_LOG = Duration.ofSeconds(10);
    private static final String CLEAR_LINE = "\r\033[K";

    private final PrintWriter err;
    private final boolean isTerminal;
    private final LongSupplier nanos;
    private String shownStep;
    private long shownAtNanos;

    public TransferProgress(Screen screen) {
        this(screen.err(), Terminal.isPresent(), System::nanoTime);
    }

    public TransferProgress(Screen screen, boolean isTerminal) {
        this(screen.err(), isTerminal, System::nanoTime);
    }

    TransferProgress(PrintWriter err, boolean isTerminal, LongSupplier nanos) {
        this.err = err;
        this.isTerminal = isTerminal;
        this.nanos = nanos;
    }

    @Override
    public synchronized void at(String step, long done, long total) {
        long now = nanos.getAsLong();
        if (step.equals(shownStep) && now - shownAtNanos < (isTerminal ? ON_A_TERMINAL : IN_A_LOG).toNanos()) {
            return;
        }
        shownStep = step;
        shownAtNanos = now;
        String text = step.replaceAll("\\p{Cntrl}", " ") + amount(done, total);
        err.print(isTerminal ? CLEAR_LINE + text : text + System.lineSeparator());
        err.flush();
    }

    /** Clears the terminal's line. */
    @Override
    public synchronized void close() {
        if (isTerminal && shownStep != null) {
            err.print(CLEAR_LINE);
            err.flush();
        }
        shownStep = null;
    }

    private static String amount(long done, long total) {
        if (total > 0) {
            return ": " + Size.of(done) + " of " + Size.of(total) + " (" + Math.min(100, (long) (100.0 * done / total))
                    + " %)";
        }
        return done > 0 ? ": " + Size.of(done) : " ...";
    }
}
