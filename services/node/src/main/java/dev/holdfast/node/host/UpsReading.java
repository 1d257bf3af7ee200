package dev.holdfast.node.host;

import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a UPS says through Network UPS Tools (docs/nut-names.txt and new-drivers.txt there).
 *
 * @param runtime null unless it runs on battery, and knows for how long
 * @param problem why it does not answer; null if it does
 * @param isForced whether it is low by an order (FSD), not by a measurement
 */
record UpsReading(UpsStatus status, Duration runtime, String problem, boolean isForced) {

    static final UpsReading NONE = new UpsReading(UpsStatus.NONE, null, null, false);

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(4);

    static UpsReading ask(String ups) throws InterruptedException {
        try {
            Command.Result result =
                    Command.of("upsc", ups).withErrors().within(ANSWERS_WITHIN).runInterruptibly();
            return result.succeeded()
                    ? parse(result.output())
                    : silent(value(result.output(), "Error").orElse("upsc has failed"));
        } catch (IOException missing) {
            return silent("upsc cannot be run; install nut-client");
        }
    }

    /** A low battery that is being charged, and a calibration, stop nothing. FSD says that the output is about to be cut. */
    static UpsReading parse(String variables) {
        List<String> flags = List.of(value(variables, "ups.status").orElse("").split(" +"));
        boolean isOnBattery = flags.contains("OB") && !flags.contains("CAL");
        if (flags.contains("FSD") || isOnBattery && flags.contains("LB")) {
            return new UpsReading(UpsStatus.LOW, null, null, flags.contains("FSD"));
        }
        if (isOnBattery) {
            // Some say 0 when they do not know.
            return new UpsReading(
                    UpsStatus.BATTERY,
                    value(variables, "battery.runtime")
                            .filter(text -> text.matches("[1-9]\\d{0,8}(\\.\\d*)?"))
                            .map(text -> Duration.ofSeconds((long) Double.parseDouble(text)))
                            .orElse(null),
                    null,
                    false);
        }
        return Collections.disjoint(flags, List.of("OL", "CAL", "BYPASS"))
                ? silent("its status is '" + String.join(" ", flags) + "'")
                : new UpsReading(UpsStatus.ONLINE, null, null, false);
    }

    /**
     * What this reading and the one before it agree on. A battery that was low once counts as low until the power returns, and
     * many show a short runtime for a moment when they take the load.
     */
    UpsReading confirmedBy(UpsReading before) {
        if (!status.isOnBattery() || isForced || status == UpsStatus.LOW && before.status == UpsStatus.LOW) {
            return this;
        }
        Duration longer =
                runtime == null || before.runtime == null ? null : Collections.max(List.of(runtime, before.runtime));
        return new UpsReading(UpsStatus.BATTERY, longer, null, false);
    }

    private static UpsReading silent(String why) {
        return new UpsReading(UpsStatus.SILENT, null, "its UPS does not answer: " + why, false);
    }

    private static Optional<String> value(String lines, String name) {
        return lines.lines()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .map(line -> line.substring(name.length() + 1).strip());
    }
}
