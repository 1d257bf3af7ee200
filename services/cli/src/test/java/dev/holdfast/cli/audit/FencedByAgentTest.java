package dev.holdfast.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.audit.file.JournalFileWriter;
import dev.holdfast.cli.Holdfast;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.PowerFencing;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands say of a journal in which a silent node lost its power by its BMC. */
class FencedByAgentTest {

    @TempDir
    private static Path folder;

    private static String victim;

    @BeforeAll
    static void aNodeIsCutOff() throws IOException {
        List<byte[]> values = new ArrayList<>();
        ScriptedRun run = new ScriptedRun(
                new Setting(
                        List.of("a", "b", "c"),
                        Timing.DEFAULT,
                        ClusterSettings.COLD_START_WAIT,
                        "c",
                        1,
                        new PowerFencing(List.of("bmc"), Duration.ZERO)),
                new SimulatedJournal(Codecs.derivingIds(), CheckpointPlan.HOURLY, values::add));
        run.powerOnAll();
        run.at(Duration.ofSeconds(15), new Action.Declare(Guests.named("db")));
        run.runUntil(Duration.ofSeconds(40));
        victim = ((GuestPhase.Running) run.state().guests().get("db").phase())
                .runner()
                .node();
        run.act(new Action.Cut(victim));
        run.runUntil(Duration.ofSeconds(90));
        try (JournalFileWriter writer = new JournalFileWriter(
                folder.resolve("journal"), "clinic", Chain.text(Chain.beginning()), false, Optional.empty())) {
            for (byte[] value : values) {
                writer.add(value);
            }
            writer.complete(values.size());
        }
    }

    @Test
    void theReceiptNamesOrderLevelAndWhoCutAndTheOwnStartApart() throws IOException {
        JsonNode receipt = new ObjectMapper().readTree(run("receipt", "db", "-o", "json"));

        assertThat(receipt.get("phases").findValuesAsText("phase"))
                .containsExactly("suspected", "cut_ordered", "power_off", "fenced", "promoted", "started", "answered");
        assertThat(receipt.get("ownStartMs").asLong())
                .isPositive()
                .isEqualTo(Duration.between(
                                Instant.parse(receipt.at("/phases/5/at").asText()),
                                Instant.parse(receipt.get("recoveredAt").asText()))
                        .toMillis());
        String by = receipt.at("/powerCut/by").asText();
        assertThat(run("receipt", "db"))
                .contains(
                        "node " + by + " got order " + receipt.at("/powerCut/order") + " to cut the power of node "
                                + victim + " by bmc\n",
                        "node " + by + " read the power as off over bmc; the agent took",
                        "POWER_OFF: node " + by + " cut the power of its node",
                        "from its process to its first answer")
                .doesNotContain("null", "witness");
    }

    @Test
    void whyNamesTheCutAndItsSteps() {
        assertThat(run("why", victim))
                .containsPattern("cut +order \\d+, carried out by [abc] over level bmc")
                .containsPattern("steps +.+ from the suspicion to the order, .+ from the order to the proof")
                .doesNotContain("needed");
        assertThat(run("why", "db")).contains("is to power off " + victim, "power of " + victim + " read off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "careful"})
    void whatIfTakesTheCutAsItWasRecorded(String profile) {
        assertThat(run("what-if", "--profile", profile))
                .contains("1 fencings: 0 added, 0 avoided, 0 earlier, 0 later, 1 same");
    }

    private static String run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--file", folder.resolve("journal").toString(), "--data", folder.toString()));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Holdfast.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
        assertThat(code).as("%s%s", out, err).isEqualTo(ExitCode.OK);
        return out.toString();
    }
}
