package dev.holdfast.spec;

import dev.holdfast.core.backup.BackupCalendar;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlSection;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code backup} of a guest's file. Its durations may also be days or weeks. */
final class BackupSection {

    private static final Pattern DAYS_OR_WEEKS = Pattern.compile("(\\d{1,6})\\s?([dw])");
    private static final Set<String> NEVER = Set.of("none", "never");
    private static final String FORM =
            "must be a whole number and a unit, s, m (minutes), h, d or w, for example 24h or 14d";

    private BackupSection() {}

    /** Null if the file has none, or it is refused. */
    static BackupPolicy read(YamlSection guest, Problems problems) {
        return guest.section("backup")
                .flatMap(fields -> policy(fields, problems))
                .orElse(null);
    }

    private static Optional<BackupPolicy> policy(YamlSection fields, Problems problems) {
        fields.require("to", "name the target, for example 'to: vault'");
        Optional<BackupPolicy> policy = problems.collect(
                "backup",
                () -> new BackupPolicy(
                        fields.text("to", null),
                        duration(fields, "every", BackupPolicy.DEFAULT_EVERY),
                        fields.section("keep")
                                .flatMap(keep -> keep(keep, problems))
                                .orElse(BackupKeep.DEFAULT),
                        NEVER.contains(fields.text("prove", "").toLowerCase(Locale.ROOT))
                                ? null
                                : duration(fields, "prove", BackupPolicy.DEFAULT_PROVE),
                        at(fields),
                        zone(fields)));
        fields.end();
        return policy;
    }

    private static String at(YamlSection fields) {
        String at = fields.text("at", null);
        return at == null ? null : at.strip().replaceFirst("^(?=\\d:)", "0");
    }

    /** Without one, a time of day is that of this machine. It is written down, so that all nodes mean the same. */
    private static String zone(YamlSection fields) {
        String zone = fields.text("zone", null);
        if (zone == null) {
            return at(fields) == null ? null : ZoneId.systemDefault().getId();
        }
        if (BackupCalendar.zoneOf(zone).isEmpty()) {
            fields.refuse(
                    "zone",
                    zone,
                    "must be a time zone, such as Europe/Berlin or UTC; 'timedatectl list-timezones' lists them");
            return null;
        }
        return zone;
    }

    private static Optional<BackupKeep> keep(YamlSection fields, Problems problems) {
        Optional<BackupKeep> keep = problems.collect(
                fields.path(),
                () -> new BackupKeep(
                        period(fields, "daily", BackupKeep.DEFAULT.daily()),
                        period(fields, "weekly", BackupKeep.DEFAULT.weekly()),
                        period(fields, "monthly", BackupKeep.DEFAULT.monthly())));
        fields.end();
        return keep;
    }

    /** Whoever writes {@code monthly: 12m} means months, and would lose a year of backups. */
    private static Duration period(YamlSection fields, String field, Duration otherwise) {
        Duration period = duration(fields, field, otherwise);
        if (period.isPositive() && period.toDays() < 1) {
            fields.refuse(
                    field,
                    fields.text(field, ""),
                    "must be 0d or at least a day; m means minutes, so write a year as 365d");
        }
        return period;
    }

    private static Duration duration(YamlSection fields, String field, Duration otherwise) {
        String written = fields.text(field, null);
        if (written == null) {
            return otherwise;
        }
        String text = written.strip().toLowerCase(Locale.ROOT);
        Matcher days = DAYS_OR_WEEKS.matcher(text);
        if (days.matches()) {
            return Duration.ofDays(
                    Long.parseLong(days.group(1)) * (days.group(2).equals("w") ? 7 : 1));
        }
        // A capital M may mean months.
        return DurationText.parse(written.endsWith("M") ? written : text).orElseGet(() -> {
            fields.refuse(field, written, FORM);
            return otherwise;
        });
    }
}
