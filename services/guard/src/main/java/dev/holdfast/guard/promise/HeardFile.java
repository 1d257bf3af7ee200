package dev.holdfast.guard.promise;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * Keeps on disk until when other nodes ran without the log. If all hosts then lose their power, nothing else says how long the guests of
 * a host that stays away went on writing. A thread of its own writes it, in place, so that a full disk takes it too.
 */
final class HeardFile {
    /** The file is behind by up to this. */
    private static final Duration EVERY = Duration.ofSeconds(1);

    private static final int LEAST_BYTES = 1024;

    private final Path file;
    private final Consumer<String> log;
    private final BlockingQueue<String> next = new ArrayBlockingQueue<>(1);

    HeardFile(Path runFolder, Consumer<String> log) {
        this.file = runFolder.resolve("guard.heard");
        this.log = log;
    }

    /** What an earlier guard heard last, by node. A line that is torn is left out. */
    Map<String, Ask> read() {
        Map<String, Ask> asks = new HashMap<>();
        try {
            for (String line :
                    Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.<String>of()) {
                if (line.matches("\\S+ [1-9]\\d{0,17}\\.[1-9]\\d{0,17} \\d{1,18} \\.")) {
                    String[] words = line.split(" ", -1);
                    Duration clock = Duration.ofNanos(Long.parseLong(words[2])).plus(EVERY);
                    Duration none = Duration.ZERO;
                    asks.put(
                            words[0],
                            new Ask(Incarnation.parse(words[1]), none, none, none, clock, ServicesState.RUNNING, true));
                }
            }
        } catch (IOException failed) {
            log.accept("cannot read " + file + ": " + failed.getMessage());
        }
        return asks;
    }

    void start() {
        Thread.ofPlatform().name("heard-file").daemon().start(this::run);
    }

    /** Never waits. */
    void save(Map<String, HeardGuard> heard) {
        StringBuilder text = new StringBuilder();
        heard.forEach((node, guard) -> {
            if (guard.clock() != null) {
                text.append(
                        node + " " + guard.incarnation() + " " + guard.clock().toNanos() + " .\n");
            }
        });
        next.clear();
        next.offer(text.toString());
    }

    private void run() {
        try {
            // Takes the file's room while there is some.
            boolean saved = Files.exists(file) || write("", true);
            while (true) {
                saved = write(next.take(), saved);
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean write(String text, boolean saysFailure) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            int padding = (int) Math.max(0, Math.max(LEAST_BYTES, channel.size()) - text.length());
            ByteBuffer bytes = StandardCharsets.ISO_8859_1.encode(text + " ".repeat(padding));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(false);
            return true;
        } catch (IOException failed) {
            if (saysFailure) {
                log.accept("cannot write " + file + ": " + failed.getMessage());
            }
            return false;
        }
    }
}
