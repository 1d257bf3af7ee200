package dev.holdfast.console.act;

import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.decide.mirror.LiveMoves;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import java.util.regex.Pattern;

/** An act and what it is done to. In links and forms: {@code do}, with {@code guest}, {@code node} or neither. */
record Intent(Act act, Subject subject) {

    private static final Pattern NAME = Pattern.compile("[^\\p{Cc}]{1,200}");

    /** @throws Failure if the request names no act, or one that cannot be done to its subject */
    static Intent of(Request request) {
        Subject subject = request.parameter("guest")
                .map(Subject::guest)
                .or(() -> request.parameter("node").map(Subject::node))
                .orElse(Subject.CLUSTER);
        return request.parameter("do")
                .flatMap(Act::named)
                .filter(act -> act.appliesTo(subject.kind())
                        && NAME.matcher(subject.name()).matches())
                .map(act -> new Intent(act, subject))
                .orElseThrow(() -> Failure.badInput("This link names no act. Use a button of the overview."));
    }

    String name() {
        return subject.name();
    }

    /** Empty unless it is about a guest. */
    String guest() {
        return subject.kind() == Subject.Kind.GUEST ? name() : "";
    }

    /** Empty unless it is about a node. */
    String node() {
        return subject.kind() == Subject.Kind.NODE ? name() : "";
    }

    Role role() {
        return Role.neededFor(Form.request(this, null, null));
    }

    boolean isOpenTo(Role visitor) {
        return visitor.compareTo(role()) >= 0;
    }

    Button button(ClusterState state) {
        boolean isLive = act == Act.SWITCH_OVER
                && LiveMoves.isExpected(state, state.guests().get(name()), null);
        return new Button(act.label(), question(null), act.hurts() && !isLive);
    }

    /** @param id of the command to ask about again; null for a new command */
    String question(String id) {
        return link("/act", id);
    }

    String answer(String id) {
        return link("/act/answer", id);
    }

    private String link(String path, String id) {
        return Link.to(path, "do", act.word(), "guest", guest(), "node", node(), "id", id);
    }

    /** The page that shows the subject. */
    String page() {
        return switch (subject.kind()) {
            case GUEST -> Link.to("/guest", "name", name());
            case NODE -> Link.to("/node", "name", name());
            case CLUSTER -> "/";
        };
    }

    @Override
    public String toString() {
        return act.label() + " (" + subject + ")";
    }
}
