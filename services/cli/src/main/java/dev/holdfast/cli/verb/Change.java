package dev.holdfast.cli.verb;

import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.guest.NextStart;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.output.Wording;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** Options of every command that changes the cluster through its log, and how the answer is shown. */
public final class Change {

    private static final Pattern PLAIN_BEGINNING = Pattern.compile("(the|guest|node|alerts|every|nobody|no|[a-z]+ing|[a-z]+ed) ");

    @Option(
            names = "--who",
            paramLabel = "NAME",
            description = "Name to record in the log. Default: user@host")
    private String who = Host.userAndName();

    @Option(
            names = "--why",
            paramLabel = "TEXT",
            defaultValue = "by hand",
            description = "Reason to record in the log. Default: ${DEFAULT-VALUE}")
    private String why;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "30s",
            description = "How long to wait for the answer. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    public String who() {
        return who;
    }

    public String why() {
        return why;
    }

    public Duration timeout() {
        return timeout;
    }

    public Operator operator(ClusterAccess access) {
        return new Operator(access, who, why, timeout);
    }

    /** Shows what the log says and returns the exit code for it. */
    public static int show(Screen screen, Operator.Answer answer) {
        return show(screen, answer, List.of());
    }

    /** The same, with the fields that a running guest takes on only later. */
    public static int show(Screen screen, Operator.Answer answer, List<String> atNextStart) {
        Fields fields = fields(answer);
        if (!atNextStart.isEmpty()) {
            fields.and("atNextStart", NextStart.withOneMachine(atNextStart));
        }
        if (answer.accepted() || screen.isJson()) {
            screen.result(sentence(answer) + (atNextStart.isEmpty()
                    ? "" : " This takes effect at the next start: " + String.join(", ", atNextStart) + "."), fields);
        } else {
            screen.progress("holdfast: refused: " + PlainText.line(answer.text()));
        }
        return answer.accepted() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** A name keeps its small letter. */
    private static String sentence(Operator.Answer answer) {
        String text = PlainText.line(answer.text());
        boolean beginsWithName = text.isEmpty() || !PLAIN_BEGINNING.matcher(text).lookingAt() || text.startsWith(answer.target() + " ");
        return (beginsWithName ? text : Wording.capitalized(text)) + (text.endsWith(".") ? "" : ".");
    }

    public static Fields fields(Operator.Answer answer) {
        return Fields.of("id", answer.id())
                .and("target", answer.target())
                .and("accepted", answer.accepted())
                .and("answer", answer.text());
    }
}
