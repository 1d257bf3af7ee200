package dev.holdfast.operations.trouble;

import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Who works on which trouble. */
public final class Claims {

    /**
     * One line.
     *
     * @param trouble null for a claim without an open trouble
     * @param claim null if nobody works on it
     */
    public record Line(Subject subject, String trouble, Claim claim) {

        public String who() {
            return claim == null ? null : Claim.personOf(claim.who());
        }

        public String since() {
            return claim == null
                    ? null
                    : claim.at().truncatedTo(ChronoUnit.SECONDS).toString();
        }

        public String why() {
            return claim == null ? null : Passwords.masked(claim.why());
        }
    }

    private Claims() {}

    /** Makes a request about the claim of the subject that a person has named. */
    public static Operator.Answer ask(
            Operator operator, String subject, Function<Subject, OperatorCommand.Request> about) {
        OperatorCommand.Request request = about.apply(SubjectName.find(state(operator.access()), subject));
        if (!operator.canAsk(request)) {
            throw Failure.failed("claims need the schemas of this release, but the cluster still uses older ones. "
                    + "When all nodes run this release, run './holdfast schemas register'");
        }
        return operator.ask(request);
    }

    /** @throws Failure if the cluster has no settings yet */
    public static ClusterState state(ClusterAccess access) {
        ClusterState state = new StateReader(access).stateOrEmpty();
        if (state.settings() == null) {
            throw Failure.noAnswer("the cluster has decided nothing yet. Wait until its first start is over");
        }
        return state;
    }

    public static List<Line> lines(Attention attention) {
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
