package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.factor.FactorUse;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.messaging.security.SecondFactors;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.operations.security.UserReport;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** Who may do what, and with which proof. */
@Command(
        name = "list",
        description = {
            "List the people and programs, with their roles and second factors.",
            "The last line says whether a second factor is required, and whether every voter enforces that. "
                    + "The administrator also sees locks and the number of recovery codes.",
        },
        footer = "  ./holdfast security user list")
final class SecurityUserList extends Verb {

    @Override
    public Integer call() {
        ClusterCertificates.requireSecure(config(), data());
        UserReport report;
        try (ClusterAccess access = access()) {
            Optional<Supplier<ClusterAccess>> administrator = ClusterAccess.mayAdminister(config(), clusterFolder())
                    ? Optional.of(this::administratorAccess)
                    : Optional.empty();
            report = UserReport.of(access, administrator);
        }
        screen().list(
                        new Listing<UserReport.Row>(row -> fields(row, report))
                                .column("USER", row -> row.user().name())
                                .column("ROLE", row -> row.user().role().toString())
                                .column("NAME IN THE LOG", row -> row.user().shared() ? "as typed" : "proven")
                                .column(
                                        "SECOND FACTOR",
                                        row -> program(row, report)
                                                .map(SecurityUserList::scope)
                                                .orElseGet(() -> factor(row, report.required()))),
                        report.rows());
        if (screen().format() == OutputFormat.TEXT) {
            screen().result(summary(report), Fields.of("factorRequired", report.required()));
        } else if (!report.gaps().isEmpty()) {
            screen().progress(summary(report));
        }
        return ExitCode.OK;
    }

    private static Fields fields(UserReport.Row row, UserReport report) {
        return Fields.of("user", row.user().name())
                .and("role", row.user().role().toString())
                .and("shared", row.user().shared())
                .and(
                        "factorSince",
                        row.factor().map(SecondFactors.Factor::since).orElse(null))
                .and("factorLocked", row.use().map(FactorUse::isLocked).orElse(null))
                .and(
                        "recoveryCodesLeft",
                        row.use().map(FactorUse::recoveryCodesLeft).orElse(null))
                .and("factorRequired", report.required())
                .and("factorEnforced", report.isEnforced())
                .and("program", program(row, report).isPresent())
                .and("guests", program(row, report).map(Program::guests).orElse(null))
                .and("expires", program(row, report).map(Program::expires).orElse(null));
    }

    private static Optional<Program> program(UserReport.Row row, UserReport report) {
        return Optional.ofNullable(report.programs().get(row.user().name()));
    }

    private static String scope(Program program) {
        return "none, a program" + (program.guests().isEmpty() ? "" : " for " + String.join(", ", program.guests()))
                + (program.isExpiredAt(Instant.now()) ? ", EXPIRED " : ", until ") + program.expires();
    }

    private static String factor(UserReport.Row row, boolean required) {
        if (row.factor().isPresent()) {
            return "since " + row.factor().get().since()
                    + row.use().map(SecurityUserList::use).orElse("");
        }
        if (row.user().role() == Role.LOOK) {
            return "none, only reads";
        }
        return required && !row.user().shared() ? "none, so can change nothing" : "NONE";
    }

    private static String use(FactorUse use) {
        return (use.isLocked() ? ", LOCKED" : "") + (use.isProven() ? "" : ", not used yet") + ", "
                + use.recoveryCodesLeft() + " recovery codes";
    }

    private String summary(UserReport report) {
        String when = "Cluster " + config().name() + ", " + Instant.now().truncatedTo(ChronoUnit.SECONDS) + ": ";
        if (!report.required()) {
            return when + "a second factor is not required. './holdfast security factor required' requires it.";
        }
        return when
                + (report.isEnforced()
                        ? "a second factor is required for every change, and all voters enforce it. Root on a voter needs none."
                                + (report.programs().isEmpty() ? "" : " Neither do the programs above.")
                        : "a second factor is required, but that is NOT PROVEN: " + String.join("; ", report.gaps())
                                + ".");
    }
}
