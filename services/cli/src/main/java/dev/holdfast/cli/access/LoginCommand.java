package dev.holdfast.cli.access;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.factor.FactorKey;
import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TicketFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Trades a code for a ticket. */
@Command(
        name = "login",
        description = {
            "Log in with a code of your second factor, for 8 hours.",
            "It asks for the code, or reads it from standard input. A recovery code works too. The ticket is kept in "
                    + "security/USER.ticket, or in the file that HOLDFAST_TICKET_FILE names.",
        },
        footer = {"  ./holdfast login", "  ./holdfast login --code 123456"})
public final class LoginCommand extends Verb implements TopCommand {

    private static final int LONGEST_LINE = 100;

    @Option(names = "--code", paramLabel = "CODE", description = "The code, instead of being asked for it.")
    private String code;

    @Override
    public Integer call() throws IOException {
        ClusterCertificates.requireSecure(config(), data());
        try (ClusterAccess access = access()) {
            String name = personOf(access);
            TicketFile file = TicketFile.of(clusterFolder(), name, System.getenv());
            // A code counts once, so first see that its ticket can be kept.
            file.write(file.read());
            return switch (access.requests().orElseThrow().logIn(code == null ? asked(name) : code)) {
                case Admission.Granted granted -> keep(name, granted, file);
                case Admission.NotNeeded _ ->
                    done(
                            name + " has no second factor, and needs no login.",
                            Fields.of("user", name).and("until", null));
                case Admission.WrongPassword _ ->
                    throw Failure.failed("the name " + name + " or its password is wrong");
                case Admission.Refused(String reason) -> throw Failure.failed(reason);
                case Admission.Unknown(String reason) ->
                    throw Failure.noAnswer("no voter checked the code on port " + Ports.REQUESTS + " (" + reason + ")");
            };
        }
    }

    static String personOf(ClusterAccess access) {
        return access.person()
                .orElseThrow(() -> Failure.badInput("only a person with a name of their own logs in. Set "
                        + ClusterAccess.USER_VARIABLE + " to that name. Root on a voter needs no login"));
    }

    private int keep(String name, Admission.Granted granted, TicketFile file) {
        file.write(granted.ticket());
        int left = granted.recoveryCodesLeft();
        return done(
                name + " is logged in until " + granted.until() + "."
                        + (left < FactorKey.RECOVERY_CODES ? " Recovery codes left: " + left + "." : ""),
                Fields.of("user", name).and("until", granted.until().toString()).and("recoveryCodesLeft", left));
    }

    private static String asked(String name) throws IOException {
        if (Terminal.isPresent()) {
            return Objects.requireNonNullElse(System.console().readLine("Code for %s: ", name), "");
        }
        return new String(System.in.readNBytes(LONGEST_LINE), StandardCharsets.UTF_8);
    }
}
