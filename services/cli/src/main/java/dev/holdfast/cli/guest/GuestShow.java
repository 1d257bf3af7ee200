package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.spec.MaskedSpec;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.overview.CopyLines;
import dev.holdfast.view.overview.OverviewReader;
import dev.holdfast.view.read.ClusterAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a guest's specification. */
@Command(
        name = "show",
        description = {
            "Print the current specification of a guest.",
            "'guest add' accepts the output as a file. Passwords are masked.",
        },
        footer = "  ./holdfast guest show shop-db")
final class GuestShow extends Verb implements RunsOnNode {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(names = "--with-passwords", description = "Do not mask passwords. 'guest add --replace' does not need them.")
    private boolean withPasswords;

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            GuestState known = KnownGuest.named(access, guest);
            GuestSpec spec = known.specInForce();
            GuestSpec shown = withPasswords ? spec : MaskedSpec.of(spec);
            if (!shown.equals(spec)) {
                screen().progress("note: passwords are masked; --with-passwords shows them");
            }
            Map<String, Object> fields = GuestSpecText.fields(shown);
            if (!screen().isJson()) {
                about(access, known).forEach(line -> screen().line("# " + line));
            }
            (screen().isJson() ? Json.line(fields) : GuestSpecText.yaml(fields).stripTrailing()).lines().forEach(screen()::line);
            return ExitCode.OK;
        }
    }

    /** What is not in the specification and matters most; as comments, so that the file stays one. */
    private static List<String> about(ClusterAccess access, GuestState known) {
        List<String> lines = new ArrayList<>();
        OverviewReader.readCopies(access).recoveryPoint(known).ifPresent(age ->
                lines.add(age.isZero() && known.completeMirror().isPresent()
                        ? "RPO now: none, its " + known.mirror()
                        : "RPO now: the newest replica on another node is " + Span.of(age) + " old"));
        if (known.spec().storedAs() != null) {
            lines.add("Its volumes and backups are kept under the name " + known.spec().storedAs());
        }
        known.unusedDisks().forEach((file, bytes) -> lines.add("Unused disk: %s, %s. See 'guest attach-disk' and 'guest delete-disk'"
                .formatted(PlainText.line(file), ByteSizeText.of(bytes))));
        known.onlyHolder().filter(_ -> known.isAtRest()).ifPresent(node -> lines.add("WARNING: its newest data is only on " + node));
        if (known.replication().isPaused()) {
            lines.add("WARNING: " + CopyLines.paused(known.replication().hold()) + ", the RPO grows");
        }
        return lines;
    }
}
