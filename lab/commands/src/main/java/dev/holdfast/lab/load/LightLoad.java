package dev.holdfast.lab.load;

import dev.holdfast.cli.demo.DatabaseGuest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/**
 * The load of docker-compose.yml: {@code LightLoad PORT NODE=ADDRESS...}. It writes rows to the demo's database on whichever node
 * answers, and prints each change.
 */
@NullMarked
public final class LightLoad {
    private static final Duration BETWEEN_ROWS = Duration.ofMillis(200);

    /** A shorter silence is a slow answer, not an outage. */
    private static final Duration OUTAGE = Duration.ofSeconds(3);

    private final Map<String, LoadConnection> nodes;
    private final String run;
    private int nextId = 1;
    private int rows;
    private String answering = "";
    private long answeredAt = System.nanoTime();

    private LightLoad(Map<String, LoadConnection> nodes, String run) {
        this.nodes = nodes;
        this.run = run;
    }

    public static void main(String[] args) throws InterruptedException {
        String run = "light-" + System.currentTimeMillis();
        Map<String, LoadConnection> nodes = new TreeMap<>();
        for (String node : List.of(args).subList(1, args.length)) {
            String[] nameAndAddress = node.split("=", 2);
            String url = DatabaseGuest.url(nameAndAddress[1], Integer.parseInt(args[0]));
            nodes.put(nameAndAddress[0], LoadConnection.to(LoadSettings.of(url, run), "load-" + nameAndAddress[0]));
        }
        new LightLoad(nodes, run).write();
    }

    private void write() throws InterruptedException {
        while (true) {
            for (Map.Entry<String, LoadConnection> node : nodes.entrySet()) {
                while (insert(node.getValue())) {
                    noteAnswer(node.getKey());
                    Thread.sleep(BETWEEN_ROWS);
                }
                noteSilence();
                Thread.sleep(BETWEEN_ROWS);
            }
        }
    }

    private boolean insert(LoadConnection database) throws InterruptedException {
        try {
            database.insert(LoadRow.of(run, nextId++));
            return true;
        } catch (TimeoutException | ExecutionException noAnswer) {
            return false;
        }
    }

    private void noteAnswer(String node) {
        if (!node.equals(answering)) {
            say("shop-db answers on " + node
                    + (rows == 0 ? "" : ", after " + silence().toSeconds() + " s without an answer"));
        }
        rows++;
        answering = node;
        answeredAt = System.nanoTime();
    }

    private void noteSilence() {
        if (!answering.isEmpty() && silence().compareTo(OUTAGE) > 0) {
            say("shop-db does not answer. It has acknowledged " + rows + " rows");
            answering = "";
        }
    }

    private Duration silence() {
        return Duration.ofNanos(System.nanoTime() - answeredAt);
    }

    private static void say(String line) {
        System.out.printf("%tT %s%n", System.currentTimeMillis(), line);
    }
}
