package dev.holdfast.cli.backup;

import dev.holdfast.backup.offsite.Fetching;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gets a lost target's folder back. */
@Command(
        name = "fetch",
        description = {
            "Fetch an off-site copy into a folder, to restore from it.",
            "It also finds files that were deleted or overwritten in the bucket, and checks each one. "
                    + "After an interruption, run the same command again. See docs/offsite-copy.md.",
        },
        footer = "  ./holdfast backup copy fetch /srv/fetched --copy copy.yaml --before 2026-11-23T10:00:00Z")
final class BackupCopyFetch extends BackupCopyVerb {

    private static final int MISSING_SHOWN = 10;

    @Parameters(paramLabel = "FOLDER", description = "A new or empty folder")
    private Path folder;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description =
                    "Take the newest copy from before this time, as 2026-11-23T10:00:00Z, or 48h for so long ago. "
                            + "After an attack, give this or --sha256")
    private String before;

    @Option(
            names = "--sha256",
            paramLabel = "SUM",
            description = "Take the copy with this SHA-256, as its run printed it. Unlike a time, it cannot be forged")
    private String sha256;

    @Override
    int call(CopyPlace place) throws IOException {
        Instant limit = before == null ? Instant.MAX : Since.parse("--before", before, Instant.now());
        String sum = sha256 == null ? null : sha256.toLowerCase(Locale.ROOT);
        if (sum != null && !sum.matches("[0-9a-f]{64}")) {
            throw Failure.badInput("--sha256: must be 64 hexadecimal digits, as 'backup copy run' prints them");
        }
        Fetching.Result result;
        try (ProgressListener.Transfer transfer = progress().transfer()) {
            result = new Fetching(place.with(place.limits().withLongRetries()), folder, transfer, progress())
                    .run(limit, sum);
        }
        List<String> missing = result.missing();
        List<String> shown = missing.stream().limit(MISSING_SHOWN).toList();
        String copy = "the copy of " + BackupText.time(result.copy().at());
        String text = missing.isEmpty()
                ? "Fetched " + copy + ": " + contents(result.copy()) + ".\nTo restore from it, put 'address: "
                        + folder.toAbsolutePath()
                        + "' into a copy of the target's file, and run: holdfast backup restore --all --from FILE"
                : "Fetched only a part of " + copy + ". It has lost " + BackupText.count(missing.size(), "file")
                        + ", among them:\n  " + String.join("\n  ", shown) + "\nOther guests can be restored from "
                        + folder + ". For these, try another copy.";
        screen().result(
                        text,
                        fields(result.copy())
                                .and("missingFiles", missing.size())
                                .and("missing", shown));
        return missing.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
