package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A guest with an address on eth1 of lab machines, and a client that writes to it all the time. */
final class CountingGuest {

    static final String NAME = "counter";
    static final String ADDRESS = "10.88.0.50";

    private static final String PROGRAM = "/usr/local/lib/counter.py";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final LabMachines machines;

    private record Answer(double seconds, long count, String node) {}

    /** Writes counter.yaml on the client, and starts asking. */
    CountingGuest(LabMachines machines) {
        this.machines = machines;
        Stream.of("a", "b", "c", "client").forEach(machine -> machines.copy(Path.of("src/test/resources/counter.py"), machine, PROGRAM));
        machines.write("client", "counter.yaml", """
                name: %s
                command: [/usr/bin/python3, %s, serve, "${address}", "${volume}"]
                address: %s/24
                interface: eth1
                port: 8080
                probe:
                  kind: tcp
                replication:
                  interval: 2s
                """.formatted(NAME, PROGRAM, ADDRESS));
        machines.run("client", "touch answers; systemd-run -p StandardOutput=append:$HOME/answers /usr/bin/python3 " + PROGRAM + " ask " + ADDRESS);
    }

    /** Waits for a new answer from another node than that one, and returns its name. */
    String awaitAnswerOfAnyBut(String node) {
        int before = answers().size();
        assertThat(Waiting.until(() -> answers().stream().skip(before).anyMatch(answer -> !answer.node().equals(node)),
                PATIENCE, Duration.ofSeconds(1))).as("an answer of any node but " + node).isTrue();
        return answers().getLast().node();
    }

    /** For how many seconds it was silent before its first answer from another node. Writes may be lost. */
    double failoverFrom(String node, Runnable fault) {
        int from = answers().size();
        fault.run();
        awaitAnswerOfAnyBut(node);
        List<Answer> all = answers();
        int first = IntStream.range(from, all.size()).filter(at -> !all.get(at).node().equals(node)).findFirst().orElseThrow();
        return all.get(first).seconds() - all.get(first - 1).seconds();
    }

    String awaitAnswer() {
        return awaitAnswerOfAnyBut(null);
    }

    /** The longest time between two answers meanwhile, in seconds. No acknowledged write may be lost. */
    double longestWait(Runnable meanwhile) {
        int from = answers().size();
        meanwhile.run();
        awaitAnswer();
        List<Answer> all = answers();
        assertThat(all.stream().skip(from - 1).map(Answer::count)).isSorted().doesNotHaveDuplicates();
        return IntStream.range(from, all.size()).mapToDouble(at -> all.get(at).seconds() - all.get(at - 1).seconds()).max().orElseThrow();
    }

    private List<Answer> answers() {
        LabProcess read = machines.start("client", "cat answers");
        assertThat(read.exitCode()).isZero();
        return read.output().lines()
                .map(line -> line.split(" "))
                .filter(words -> words.length == 3)
                .map(words -> new Answer(Double.parseDouble(words[0]), Long.parseLong(words[1]), words[2]))
                .toList();
    }
}
