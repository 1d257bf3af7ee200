package dev.holdfast.operations.trouble;

import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** How a person writes a subject: its name, with {@code node/} or {@code guest/} before it where that is needed. */
public final class SubjectName {

    private SubjectName() {}

    public static String of(Subject subject) {
        return subject.equals(Subject.CLUSTER)
                ? subject.name()
                : subject.kind().name().toLowerCase(Locale.ROOT) + "/" + subject.name();
    }

    /** @throws Failure if the text names no subject, or two */
    public static Subject find(ClusterState state, String text) {
        if (text.equalsIgnoreCase(Subject.CLUSTER.name())) {
            return Subject.CLUSTER;
        }
        List<Subject> found = Stream.concat(
                        state.settings().nodes().stream().map(Subject::node),
                        state.guests().keySet().stream().map(Subject::guest))
                .filter(subject -> text.equalsIgnoreCase(subject.name()) || text.equalsIgnoreCase(of(subject)))
                .toList();
        if (found.isEmpty()) {
            throw Failure.failed("no node or guest is named '" + text + "'. './holdfast status' lists them");
        }
        if (found.size() > 1) {
            throw Failure.failed("a node and a guest are named '" + text + "'. Write " + of(found.getFirst()) + " or "
                    + of(found.getLast()));
        }
        return found.getFirst();
    }
}
