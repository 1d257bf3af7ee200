package dev.holdfast.cli.access;

import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.ProgramAccounts;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that limit a program's account, and what is printed of a new certificate. */
@NullMarked
final class ProgramOptions {
    private static final String USUAL_LIFETIME = "90d";

    @Option(
            names = "--guests",
            paramLabel = "PATTERN",
            split = ",",
            description =
                    "The guests that the program may change, such as 'web-*'. With '*' it may also set the maintenance of nodes.")
    private List<String> guests = new ArrayList<>();

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            description = "When the program's account ends: after a time, or after a day such as 2027-12-31. Default: "
                    + USUAL_LIFETIME)
    private @Nullable String expires;

    List<String> guests() {
        return ProgramAccounts.patternsOf(guests);
    }

    /** Those of a new account, which must name them if it may change anything. */
    List<String> guestsFor(Role role) {
        if (guests.isEmpty() && role != Role.LOOK) {
            throw Failure.badInput(
                    "--guests is missing: name the guests that the program may change, such as 'web-*', or '*' for all");
        }
        return guests();
    }

    Instant end() {
        return ProgramAccounts.endOf(Objects.requireNonNullElse(expires, USUAL_LIFETIME), Instant.now());
    }

    /** A person's rights have no such limits, and must not seem to. */
    void requireNone() {
        if (!guests.isEmpty() || expires != null) {
            throw Failure.badInput("--guests and --expires are for programs. Add --program, or leave them out");
        }
    }

    static void show(Screen screen, String name, AccessLog log, Path folder) {
        Program program = Objects.requireNonNull(log.read().programs().get(name));
        String topic = GatewayTopics.requestsOf(name);
        String guests = program.guests().isEmpty() ? "" : " for " + String.join(", ", program.guests());
        String text = """
                Program %s has the role %s%s, until %s.
                Next: move the folder %s to its computer. In that folder:
                  kcat -F %1$s.conf -C -t %s""".formatted(name, program.role(), guests, program.expires(), folder, GatewayTopics.FEED);
        String request = "%n  echo '{\"request\":\"RequestStop\",\"guest\":\"GUEST\"}' | kcat -F %s.conf -P -t %s"
                .formatted(name, topic);
        screen.result(
                program.role() == Role.LOOK ? text : text + request,
                Fields.of("user", name)
                        .and("role", program.role().toString())
                        .and("program", true)
                        .and("guests", program.guests())
                        .and("expires", program.expires())
                        .and("topic", topic)
                        .and("folder", folder.toString()));
    }
}
