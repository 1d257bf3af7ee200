package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A program that has nothing but kcat and the folder of its account. It follows the feed from the beginning. */
@NullMarked
final class KcatProgram implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration SOON = Duration.ofSeconds(90);

    private final TestCluster cluster;
    private final OutsidePrograms outside;
    private final String name;
    private final Path folder;
    private final OutsidePrograms.Running feed;
    private int answersTaken;

    /** @param options of {@code security user add} */
    KcatProgram(TestCluster cluster, OutsidePrograms outside, String name, String options) throws IOException {
        this(cluster, outside, name, add(cluster, name, options));
    }

    /** @param folder of an account that exists */
    KcatProgram(TestCluster cluster, OutsidePrograms outside, String name, Path folder) throws IOException {
        this.cluster = cluster;
        this.outside = outside;
        this.name = name;
        this.folder = folder;
        this.feed = outside.start(kcat("-C -u -q -E -t cluster.feed -o beginning"));
    }

    /** Adds an account, and returns its folder. */
    static Path add(TestCluster cluster, String name, String options) {
        String[] command =
                ("security user add " + name + " --program " + options).strip().split(" ");
        return Path.of(
                cluster.json(ExitCode.OK, command).getFirst().path("folder").asText());
    }

    Path folder() {
        return folder;
    }

    List<String> kcat(String arguments) {
        return OutsidePrograms.shell(folder, "exec kcat -F " + name + ".conf " + arguments);
    }

    /** Sends one line for each request, with double quotes in the place of single ones. */
    void send(String... requests) throws IOException, InterruptedException {
        Files.writeString(
                folder.resolve("requests"), String.join("\n", requests).replace('\'', '"') + "\n");
        OutsidePrograms.Ended sent = outside.run(kcat("-P -t requests." + name + " -l requests"));
        assertThat(sent.status()).as(Files.readString(sent.complaints())).isZero();
    }

    JsonNode ask(String request) throws IOException, InterruptedException {
        send(request);
        return nextAnswer();
    }

    /** The data of the first answer that this method has not returned yet. */
    JsonNode nextAnswer() {
        cluster.await("the answer to " + name, SOON, () -> answers(name).size() > answersTaken);
        JsonNode answer = answers(name).get(answersTaken++);
        System.out.println("answer: " + answer);
        return answer;
    }

    List<JsonNode> answers(String account) {
        return events().stream()
                .filter(event -> event.path("type").asText().equals("dev.holdfast.RequestAnswered"))
                .map(event -> event.path("data"))
                .filter(data -> data.path("account").asText().equals(account))
                .toList();
    }

    /** All whole lines that kcat has printed. */
    List<JsonNode> events() {
        try {
            String text = Files.readString(feed.written());
            List<JsonNode> events = new ArrayList<>();
            for (String line :
                    text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
                events.add(JSON.readTree(line));
            }
            return events;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void close() {
        feed.close();
    }
}
