package dev.holdfast.operations.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import dev.holdfast.view.fence.LevelLines;
import dev.holdfast.view.fence.LevelRow;
import dev.holdfast.view.output.OutputFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The table and the warnings of {@code fence check}. */
class CheckRoundTest {

    private static final Instant NOW = Instant.parse("2026-12-01T10:00:00Z");
    private static final FenceLevel PDU =
            new FenceLevel("pdu", "fence_apc_snmp", Map.of("ip", "p"), Map.of(), List.of("4"), Duration.ofSeconds(5));
    private static final LevelReading OLD = reading(Power.ON, "", Duration.ofHours(3));
    private static final LevelReading NEW = reading(Power.ON, "", Duration.ZERO);

    private static ClusterState running;

    private final CheckRound round = new CheckRound(state(Map.of("b", OLD, "c", OLD)), List.of("a", "c"));

    @BeforeAll
    static void threeNodesAreLive() {
        ScriptedRun run = new ScriptedRun(
                Setting.of(List.of("a", "b", "c"), Timing.DEFAULT),
                new SimulatedJournal(Codecs.derivingIds(), CheckpointPlan.HOURLY, _ -> {}));
        run.powerOnAll();
        run.runUntil(Duration.ofSeconds(10));
        running = run.state();
    }

    @Test
    void aReadingFromBeforeTheCheckIsNoAnswer() {
        ClusterState now = state(Map.of("b", NEW, "c", OLD));

        assertThat(round.awaited(now)).containsExactly("c");
        assertThat(round.rows(now).getFirst().failures())
                .containsExactly("c: no reading within 25.0 s; see its logs/node.log");
    }

    @Test
    void theTableNamesWhoCannotReadALevelAndANodeWithoutOne() {
        ClusterState now = state(Map.of("b", NEW, "c", reading(Power.UNKNOWN, "no answer", Duration.ZERO)));

        assertThat(round.awaited(now)).isEmpty();
        assertThat(table(now, round.rows(now)))
                .containsExactly(
                        "NODE|LEVEL|AGENT|POWER|READ BY|TOOK|TESTED|USED",
                        "a|pdu|fence_apc_snmp|on|b; not c|200 ms|yes|yes",
                        "c|none|-|-|-|-|-|fenced by silence only, after 17.0 s");
    }

    @Test
    void anOldReadingIsListedWithItsAge() {
        ClusterState before = round.before();

        assertThat(table(before, LevelRow.of(before.settings(), before.node("a")))
                        .getLast())
                .contains("|on, 3 h ago|");
    }

    @Test
    void onlyASilenceOfOverHalfOfPatienceIsAWarning() {
        List<String> scrapes = List.of(
                "holdfast_silence_max_seconds{node=\"a\"} 0.0\nholdfast_silence_max_seconds{node=\"b\"} 3.0\n",
                "holdfast_silence_max_seconds{node=\"a\"} 3.1\nholdfast_silence_max_seconds{node=\"c\"} 9.0\n");

        assertThat(NearMisses.warnings(scrapes, List.of("a", "b"), Duration.ofSeconds(6)))
                .singleElement()
                .asString()
                .contains("a was silent for 3.1 s", "over half of patience (6.0 s)");
    }

    private static List<String> table(ClusterState state, List<LevelRow> rows) {
        return LevelLines.listing(state.settings(), NOW).lines(OutputFormat.TSV, rows).stream()
                .map(line -> line.replace('\t', '|'))
                .toList();
    }

    private static ClusterState state(Map<String, LevelReading> readings) {
        LevelState level = LevelState.untested(PDU.digest())
                .withProof(LevelProof.TEST, "", false)
                .withLastOn(OLD, true)
                .withReadings(readings);
        Map<String, NodeState> nodes = new TreeMap<>(running.nodes());
        nodes.put("a", running.node("a").withFencing(NodeFencing.NONE.withLevels(Map.of("pdu", level))));
        FencingSettings fencing = new FencingSettings(null, Duration.ZERO, null, Map.of("a", List.of(PDU)));
        return running.with(running.settings().nextWithFencing(fencing, "ann", ""), nodes);
    }

    private static LevelReading reading(Power power, String detail, Duration age) {
        return new LevelReading(
                power,
                null,
                Duration.ofMillis(200),
                detail,
                NOW.minus(age),
                Duration.ofDays(1).minus(age));
    }
}
