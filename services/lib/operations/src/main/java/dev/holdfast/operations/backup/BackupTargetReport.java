package dev.holdfast.operations.backup;

import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetServer;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a target that was reached, opened and written to says of itself. */
public record BackupTargetReport(Target target, TargetFacts facts, List<String> guests) {

    /** These requests are small, and a person waits for them. */
    static final RunOptions BRIEF =
            RunOptions.PERSON.withLimits(Duration.ofSeconds(30), Duration.ofSeconds(3), Duration.ofSeconds(5));

    /** Needs the catalogue. */
    static BackupTargetReport of(BackupTargetAccess access, TargetFacts facts, Consumer<String> progress) {
        Catalogue catalogue = new Catalogue(access.target().with(BRIEF), access.work());
        progress.accept("Reading and writing there ...");
        return access.call(() -> {
            List<String> guests = catalogue.guests();
            catalogue.tryWriting();
            return new BackupTargetReport(access.target(), facts, guests);
        });
    }

    static TargetFacts reach(BackupTargetAccess access, Consumer<String> progress) {
        progress.accept(
                "Asking target " + access.target() + " at " + access.target().place() + " ...");
        return access.call(() -> TargetServer.facts(access.target().with(BRIEF)));
    }

    public String text(Instant now) {
        List<String> lines = new ArrayList<>();
        lines.add("Target " + target + " answers, the password opens it, and writing works.");
        lines.add(
                facts.refusesDeletion()
                        ? "It refuses to delete."
                        : "Warning: it does not refuse to delete. An intruder on a node can destroy all backups."
                                + " Serve it with: rclone serve restic --append-only");
        if (target.place().matches("http://(?!(127\\.[0-9.]+|localhost|\\[::1])([:/]|$)).*")) {
            lines.add(
                    "Warning: with http the login crosses the network in clear text. The backups are encrypted. Use https if you can.");
        }
        lines.add(room(now));
        if (facts.copy() != null) {
            lines.add(BackupText.offsite(facts.copy(), now));
            Optional.ofNullable(facts.copy().trouble()).ifPresent(trouble -> lines.add("Warning: " + trouble + "."));
        }
        lines.add("Guests with a repository: " + (guests.isEmpty() ? "none yet" : String.join(", ", guests)) + ".");
        return String.join("\n", lines);
    }

    public Fields fields() {
        return Fields.of("name", target.name())
                .and("address", target.place())
                .and("refusesDeletion", facts.refusesDeletion())
                .and("freeBytes", facts.freeBytes())
                .and("freeAt", facts.freeAt() == null ? null : facts.freeAt().toString())
                .and("guests", guests)
                .and("copy", facts.copy() == null ? null : BackupText.fields(facts.copy()));
    }

    private String room(Instant now) {
        if (facts.freeBytes() == null) {
            return "Room: not known. To have it noted, run at the target: holdfast backup space FOLDER";
        }
        Duration age = Duration.between(facts.freeAt(), now);
        return "Room: " + Size.of(facts.freeBytes()) + " free"
                + (age.toMinutes() < 1 ? "." : ", as noted " + Span.of(age) + " ago.");
    }
}
