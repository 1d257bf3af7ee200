package dev.holdfast.recovery.host;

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
 * @param isCharging whether it has mains power, and too little charge for another outage
 * @param measured what it says apart from the order to shut down (FSD); null if there is no such order
 */
record UpsReading(UpsStatus status, Duration runtime, String problem, boolean isCharging, UpsReading measured) {

    static final UpsReading NONE = of(UpsStatus.NONE, null);

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(4);
    private static final int LEAST_CHARGE_PERCENT = 30;

    static UpsReading of(UpsStatus status, String problem) {
        return new UpsReading(status, null, problem, false, null);
    }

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

    /** FSD says that the output is about to be cut. */
    static UpsReading parse(String variables) {
        List<String> flags = List.of(value(variables, "ups.status").orElse("").split(" +"));
        UpsReading measured = measure(flags, variables);
        return flags.contains("FSD") ? new UpsReading(UpsStatus.LOW, null, null, false, measured) : measured;
    }

    /** A low battery that is being charged, and a calibration, stop nothing. */
    private static UpsReading measure(List<String> flags, String variables) {
        boolean isOnBattery = flags.contains("OB") && !flags.contains("CAL");
        if (isOnBattery && flags.contains("LB")) {
            return of(UpsStatus.LOW, null);
        }
        if (isOnBattery) {
            // Some say 0 when they do not know.
            return onBattery(number(variables, "battery.runtime")
                    .filter(seconds -> seconds > 0)
                    .map(Duration::ofSeconds)
                    .orElse(null));
        }
        if (Collections.disjoint(flags, List.of("OL", "CAL", "BYPASS"))) {
            return silent("its status is '" + String.join(" ", flags) + "'");
        }
        boolean isCharging = flags.contains("LB")
                || flags.contains("CHRG") && number(variables, "battery.charge").orElse(100L) < LEAST_CHARGE_PERCENT;
        return new UpsReading(UpsStatus.ONLINE, null, null, isCharging, null);
    }

    /** Whether it is low by an order, not by a measurement. */
    boolean isForced() {
        return measured != null;
    }

    UpsReading withProblem(String text) {
        return new UpsReading(status, runtime, text, isCharging, measured);
    }

    /**
     * What this reading and the one before it agree on. A battery that was low once counts as low until the power returns, and
     * many show a short runtime for a moment when they take the load.
     */
    UpsReading confirmedBy(UpsReading before) {
        if (!status.isOnBattery() || isForced() || status == UpsStatus.LOW && before.status == UpsStatus.LOW) {
            return this;
        }
        return onBattery(
                runtime == null || before.runtime == null ? null : Collections.max(List.of(runtime, before.runtime)));
    }

    private static UpsReading onBattery(Duration runtime) {
        return new UpsReading(UpsStatus.BATTERY, runtime, null, false, null);
    }

    private static UpsReading silent(String why) {
        return of(UpsStatus.SILENT, "its UPS does not answer: " + why);
    }

    private static Optional<Long> number(String lines, String name) {
        return value(lines, name)
                .filter(text -> text.matches("\\d{1,9}(\\.\\d*)?"))
                .map(text -> (long) Double.parseDouble(text));
    }

    private static Optional<String> value(String lines, String name) {
        return lines.lines()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .map(line -> line.substring(name.length() + 1).strip());
    }
}
