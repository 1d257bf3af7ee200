package dev.holdfast.backup.restic;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Cuts what is written to it into lines of UTF-8. Of a line that is longer than the limit it hands on only the start. */
final class Lines extends OutputStream {

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final int mostBytes;
    private final Consumer<String> consumer;

    Lines(int mostBytes, Consumer<String> consumer) {
        this.mostBytes = mostBytes;
        this.consumer = consumer;
    }

    @Override
    public void write(int next) {
        if (next == '\n') {
            consumer.accept(line.toString(StandardCharsets.UTF_8));
            line.reset();
        } else if (line.size() < mostBytes) {
            line.write(next);
        }
    }

    /** Hands on a last line that has no end. */
    @Override
    public void flush() {
        if (line.size() > 0) {
            write('\n');
        }
    }
}
