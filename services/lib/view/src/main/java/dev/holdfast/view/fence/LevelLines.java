package dev.holdfast.view.fence;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The table of fence levels. */
public final class LevelLines {

    private LevelLines() {}

    /** @param now this machine's wall clock, for the age of readings */
    public static Listing<LevelRow> listing(ClusterSettings settings, Instant now) {
        return new Listing<LevelRow>(LevelLines::fields)
                .column("NODE", LevelRow::node)
                .column("LEVEL", row -> row.isSet() ? row.level().name() : "none")
                .column("AGENT", row -> row.isSet() ? row.level().agent() : null)
                .column("POWER", row -> row.isSet() ? power(row, now) : null)
                .column("READ BY", LevelLines::readers)
                .column("TOOK", row -> took(row).map(Span::of).orElse(null))
                .column("TESTED", row -> row.isSet() ? tested(row) : null)
                .column("USED", row -> used(row, settings));
    }

    private static String power(LevelRow row, Instant now) {
        return row.newest()
                .map(reading -> {
                    Duration age = Duration.between(reading.at(), now);
                    return reading.power().name().toLowerCase(Locale.ROOT)
                            + (age.toMinutes() < 1 ? "" : ", " + Span.of(age) + " ago");
                })
                .orElse("?");
    }

    private static String readers(LevelRow row) {
        String failed = row.readers(false).isEmpty() ? "" : "not " + String.join(", ", row.readers(false));
        String answered = String.join(", ", row.readers(true));
        return answered + (answered.isEmpty() || failed.isEmpty() ? "" : "; ") + failed;
    }

    private static Optional<Duration> took(LevelRow row) {
        return row.readings().values().stream().map(LevelReading::took).max(Duration::compareTo);
    }

    private static String tested(LevelRow row) {
        Instant at = row.state().testedAt();
        return switch (row.state().proof()) {
            case OWN_BMC -> "yes: it is " + row.node() + "'s own BMC";
            case TEST ->
                at == null
                        ? "yes"
                        : "yes: on " + at.atZone(ZoneId.systemDefault()).toLocalDate();
            case NONE ->
                "no: run 'fence test " + row.node() + " --level " + row.level().name() + "'";
        };
    }

    private static String used(LevelRow row, ClusterSettings settings) {
        if (!row.isSet()) {
            return "fenced by silence only, after " + Span.of(settings.timing().silenceUntilFenced());
        }
        return row.works() ? "yes" : "no: " + row.whyNot();
    }

    private static Fields fields(LevelRow row) {
        if (!row.isSet()) {
            return Fields.of("node", row.node())
                    .and("level", null)
                    .and("used", false)
                    .and("whyNotUsed", row.whyNot());
        }
        FenceLevel level = row.level();
        LevelState state = row.state();
        return Fields.of("node", row.node())
                .and("level", level.name())
                .and("agent", level.agent())
                .and("options", level.options())
                .and("secrets", level.secrets())
                .and("outlets", level.outlets())
                .and("timeoutMs", level.timeout())
                .and("power", row.newest().map(LevelReading::power).orElse(Power.UNKNOWN))
                .and("lastOnAt", state.lastOn() == null ? null : state.lastOn().at())
                .and(
                        "readings",
                        row.readings().entrySet().stream()
                                .map(LevelLines::fields)
                                .toList())
                .and("tested", state.isTested())
                .and("proof", state.proof())
                .and("testedAt", state.testedAt())
                .and("used", row.works())
                .and("whyNotUsed", row.whyNot());
    }

    private static Fields fields(Map.Entry<String, LevelReading> read) {
        LevelReading reading = read.getValue();
        return Fields.of("by", read.getKey())
                .and("power", reading.power())
                .and("tookMs", reading.took())
                .and("at", reading.at())
                .and("detail", reading.detail());
    }
}
