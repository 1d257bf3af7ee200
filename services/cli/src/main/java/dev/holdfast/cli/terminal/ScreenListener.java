package dev.holdfast.cli.terminal;

import dev.holdfast.audit.check.Bounds;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.output.Screen;

/** Shows the progress of a use case on standard error. */
public record ScreenListener(Screen screen) implements ProgressListener {

    @Override
    public void accept(String sentence) {
        screen.progress(sentence);
    }

    @Override
    public void hint(String sentence) {
        if (!screen.isJson()) {
            accept(sentence);
        }
    }

    @Override
    public Copy copy(String what, long bytes) {
        return new CopyProgress(screen, what, bytes);
    }

    @Override
    public Transfer transfer() {
        return new TransferProgress(screen);
    }

    @Override
    public Pass pass(String done, Bounds bounds) {
        return new ProgressBar(screen, done, bounds);
    }
}
