package dev.holdfast.cli.trouble;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.trouble.SubjectName;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** Open troubles and claims. */
@Command(
        name = "list",
        description = {
            "List the claims, and the troubles that alerts have opened.",
            "Troubles are opened only while alerts are on. 'status' shows all that is not well.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast trouble list")
final class TroubleList extends Verb {

    /**
     * One line.
     *
     * @param trouble null for a claim without an open trouble
     * @param claim null if nobody works on it
     */
    record Line(Subject subject, String trouble, Claim claim) {

        String who() {
            return claim == null ? null : Claim.personOf(claim.who());
        }

        String since() {
            return claim == null
                    ? null
                    : claim.at().truncatedTo(ChronoUnit.SECONDS).toString();
        }

        String why() {
            return claim == null ? null : Passwords.masked(claim.why());
        }
    }

    static final Listing<Line> LISTING = new Listing<Line>(line -> Fields.of("subject", SubjectName.of(line.subject()))
                    .and("who", line.who())
                    .and("since", line.since())
                    .and("why", line.why())
                    .and("trouble", line.trouble()))
            .column("SUBJECT", line -> SubjectName.of(line.subject()))
            .column("WHO", Line::who)
            .column("SINCE", Line::since)
            .column("WHY", Line::why)
            .column("TROUBLE", Line::trouble);

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            Attention attention = state(new StateReader(access)).attention();
            screen().list(LISTING, lines(attention));
            if (!attention.alertsOn()) {
                screen().progress(
                                "Alerts are off, so only claims are listed. './holdfast status' shows what is not well.");
            }
            return ExitCode.OK;
        }
    }

    static ClusterState state(StateReader reader) {
        return reader.read()
                .map(PresentState::state)
                .filter(state -> state.settings() != null)
                .orElseThrow(() ->
                        Failure.noAnswer("the cluster has decided nothing yet. Wait until its first start is over"));
    }

    static List<Line> lines(Attention attention) {
        List<Line> lines = new ArrayList<>();
        attention.troubles().stream().filter(Trouble::isOpen).forEach(trouble -> {
            Subject subject = trouble.id().subject();
            lines.add(new Line(
                    subject,
                    Passwords.masked(trouble.says()),
                    attention.claim(subject).orElse(null)));
        });
        for (Claim claim : attention.claims()) {
            if (lines.stream().noneMatch(line -> line.subject().equals(claim.subject()))) {
                lines.add(new Line(claim.subject(), null, claim));
            }
        }
        return lines;
    }
}
