package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.Transcript.Entry;
import dev.holdfast.operations.local.Waiting;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Types the commands of a {@link Transcript} on {@link LabMachines}. Each must succeed, and print what the page shows. */
record PageReader(LabMachines lab) {

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(4);

    /** Leaves a, b and c as a page finds them: without Java, and with the package in root's home. */
    void prepareBareHosts() {
        for (String host : LabMachines.VOTERS) {
            lab.run(host, "rm -rf /usr/lib/jvm /opt/java /opt/jdk* /var/lib/apt/lists/*; ! java -version");
            lab.copy(LabMachines.PACKAGE_WITH_JAVA, host, "holdfast_amd64.deb");
        }
    }

    /** Whether the block has one command for each of a, b and c, which a reader types in three terminals. */
    static boolean isForThreeTerminals(List<Entry> block) {
        return block.stream().map(Entry::machine).toList().equals(LabMachines.VOTERS);
    }

    /** Starts all before it waits for any. A 'join' gets the code that 'create' has printed. */
    void runTogether(List<Entry> block) {
        Map<Entry, LabProcess> running = new LinkedHashMap<>();
        String code = "";
        for (Entry entry : block) {
            running.put(entry, lab.start(entry.machine(), entry.command().replaceAll(LabMachines.CODE, code)));
            if (entry.command().startsWith("holdfast create")) {
                code = running.get(entry).awaitOutput(LabMachines.CODE);
            } else if (entry.command().startsWith("holdfast join")) {
                running.get(entry).awaitOutput("passed all checks");
            }
        }
        running.forEach(PageReader::requireAsShown);
    }

    /** Returns all that it printed. */
    String run(Entry entry) {
        return requireAsShown(entry, lab.start(entry.machine(), entry.command()));
    }

    /** As a reader does who was faster than the cluster. */
    void repeatUntilAsShown(Entry entry) {
        LabProcess[] last = {null};
        Waiting.until(
                () -> {
                    // A guest is declared even if the answer came too late.
                    String command = last[0] == null
                            ? entry.command()
                            : entry.command().replace("guest add", "guest add --replace");
                    last[0] = lab.start(entry.machine(), command);
                    return last[0].exitCode() == 0 && entry.isShownBy(last[0].output());
                },
                LONGEST_WAIT,
                Duration.ofSeconds(2));
        requireAsShown(entry, last[0]);
    }

    private static String requireAsShown(Entry entry, LabProcess process) {
        String printed = process.await(0);
        assertThat(printed).matches(entry::isShownBy, entry.shown());
        return printed;
    }
}
