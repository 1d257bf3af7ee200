package dev.holdfast.cli.terminal;

import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import java.time.Duration;

/** How far a copy is, and how long it still takes: on a terminal a line that changes, elsewhere one now and then. */
final class CopyProgress implements ProgressListener.Copy {

    private static final long TERMINAL_EVERY_NANOS = 200_000_000L;
    private static final long ELSEWHERE_EVERY_NANOS = 10_000_000_000L;
    private static final double ENOUGH_TO_TELL = 0.01;

    private final Screen screen;
    private final String what;
    private final long total;
    private final boolean terminal = Terminal.isPresent();
    private final long begun = System.nanoTime();
    private long shown = begun;

    /** @param what for example {@code system.raw} */
    CopyProgress(Screen screen, String what, long total) {
        this.screen = screen;
        this.what = what;
        this.total = total;
    }

    @Override
    public void accept(long done) {
        long now = System.nanoTime();
        if (now - shown < (terminal ? TERMINAL_EVERY_NANOS : ELSEWHERE_EVERY_NANOS)) {
            return;
        }
        shown = now;
        String line = text(what, Math.min(done, total), total, Duration.ofNanos(now - begun));
        if (terminal) {
            // Blanks go over what a longer line left.
            screen.err().print("\r" + line + "        ");
            screen.err().flush();
        } else {
            screen.progress(line);
        }
    }

    @Override
    public void end() {
        String line = "%s: %s in %s".formatted(what, Size.of(total), Span.of(Duration.ofNanos(System.nanoTime() - begun)));
        boolean overwrites = terminal && shown != begun;
        screen.err().print(overwrites ? "\r" : "");
        screen.progress(overwrites ? line + " ".repeat(40) : line);
    }

    static String text(String what, long done, long total, Duration since) {
        double share = total == 0 ? 1 : (double) done / total;
        String left = share < ENOUGH_TO_TELL
                ? ""
                : ", " + Span.of(Duration.ofSeconds(Math.round(since.toSeconds() * (1 - share) / share))) + " left";
        return "%s: %d %%, %s of %s%s".formatted(what, (int) (100 * share), Size.of(done), Size.of(total), left);
    }
}
