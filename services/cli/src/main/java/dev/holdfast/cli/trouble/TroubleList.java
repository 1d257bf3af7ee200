package dev.holdfast.cli.trouble;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.operations.trouble.Claims;
import dev.holdfast.operations.trouble.Claims.Line;
import dev.holdfast.operations.trouble.SubjectName;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Command;

/** Open troubles and claims. */
@Command(
        name = "list",
        description = {
            "List the claims, and the troubles that alerts have opened.",
            "Troubles are opened only while alerts are on. 'status' shows all that is not well.",
        },
        footer = "  ./holdfast trouble list")
final class TroubleList extends Verb {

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
            Attention attention = Claims.state(access).attention();
            screen().list(LISTING, Claims.lines(attention));
            if (!attention.alertsOn()) {
                screen().progress(
                                "Alerts are off, so only claims are listed. './holdfast status' shows what is not well.");
            }
            return ExitCode.OK;
        }
    }
}
