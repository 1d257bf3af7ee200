package dev.holdfast.cli.doctor;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.doctor.Check;
import dev.holdfast.operations.doctor.Examination;
import dev.holdfast.operations.doctor.Verdict;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.OutputFormat;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Says what is not as it should be. */
@Command(
        name = "doctor",
        description = {
            "Check the whole cluster and say what to fix.",
            "Failures and warnings come first, each with the measured value, the expected value and the next step. "
                    + "Notes follow: they are advice, and do not change the exit code. Checks that passed are only counted.",
            "The command changes nothing "
                    + "and ends within 15 s, even if nodes do not answer. It checks a node's disk only if the node's folder is "
                    + "on this host.",
        },
        footer = {
            "  ./holdfast doctor           show what needs a person",
            "  ./holdfast doctor --all     also show the checks that passed",
            "  ./holdfast doctor -o json   print the results as JSON",
        },
        exitCodeListHeading = "%nExit codes, as monitoring systems expect them:%n",
        exitCodeList = {
            "0:no failure and no warning",
            "1:warning: something will fail in a likely situation",
            "2:failure: something does not work, or the command line is invalid",
            "3:there is no cluster in the folder",
        })
public final class DoctorCommand extends Verb implements TopCommand {

    private static final Listing<Check> LISTING = new Listing<>(DoctorCommand::fields)
            .column("VERDICT", check -> check.verdict().name())
            .column("CHECK", Check::name)
            .column("WHERE", Check::where)
            .column("MEASURED", Check::measured)
            .column("SHOULD BE", Check::limit)
            .column("WHAT TO DO", Check::advice);

    @Option(names = "--all", description = "Also show the checks that passed. JSON and TSV always have them.")
    private boolean showsAll;

    @Override
    public Integer call() {
        List<Check> checks = Examination.worstFirst(new Examination(config(), data()).run());
        if (screen().format() == OutputFormat.TEXT) {
            List<Check> shown = checks.stream().filter(check -> showsAll || !CheckText.isPassed(check)).toList();
            CheckText.lines(shown, Terminal.width()).forEach(screen()::line);
            String summary = CheckText.summary(checks) + (shown.size() < checks.size() ? " (--all shows them)" : "");
            if (shown.isEmpty()) {
                // A monitor that reads the output must not find it empty.
                screen().line(summary);
            } else {
                screen().progress(summary);
            }
        } else {
            screen().list(LISTING, checks);
            screen().progress(CheckText.summary(checks));
        }
        return checks.stream().map(Check::verdict).reduce(Verdict.OK, Verdict::worse).exitCode();
    }

    private static Fields fields(Check check) {
        return Fields.of("verdict", check.verdict())
                .and("check", check.name())
                .and("where", check.where())
                .and("measured", check.measured())
                .and("limit", check.limit())
                .and("advice", check.advice());
    }
}
