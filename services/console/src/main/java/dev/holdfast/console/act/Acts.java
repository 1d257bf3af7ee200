package dev.holdfast.console.act;

import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The acts of one cluster. No button is offered to a role that may not use it, or on old data. */
public final class Acts {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Names names = new Names();
    private final Outbox outbox;

    public Acts() {
        this(new Outbox(
                Acts::send, task -> Thread.ofPlatform().daemon().name("act").start(task)));
    }

    Acts(Outbox outbox) {
        this.outbox = outbox;
    }

    private static Operator.Answer send(Visitor visitor, OperatorCommand command) {
        try (ClusterAccess access = visitor.connect()) {
            return new Operator(access, command.who(), command.why(), PATIENCE)
                    .ask(command.id(), command.request(), command.seen());
        }
    }

    Outbox outbox() {
        return outbox;
    }

    /** Who a visitor is on the log. A name that is typed once is remembered; empty if there is none yet. */
    public String nameOf(Request request) {
        if (request.visitor().name().isEmpty()) {
            request.parameter("who")
                    .map(typed -> StoredText.of(typed, Typed.LONGEST_NAME))
                    .ifPresent(who -> names.remember(request.visitor(), who));
        }
        return names.of(request.visitor());
    }

    Names names() {
        return names;
    }

    public List<Button> forGuest(Reading reading, Visitor visitor, String guest) {
        return buttons(
                reading,
                visitor,
                Subject.guest(guest),
                Stream.of(
                        Act.START,
                        Act.CLEAR,
                        Act.RESUME,
                        Act.SWITCH_OVER,
                        Act.STOP,
                        Act.ACCEPT_LOSS,
                        Act.RELEASE,
                        Act.TAKE_OVER));
    }

    public List<Button> forBackups(Reading reading, Visitor visitor, String guest) {
        return buttons(reading, visitor, Subject.guest(guest), Stream.of(Act.BACK_UP, Act.PROVE));
    }

    public List<Button> forNode(Reading reading, Visitor visitor, String node) {
        return buttons(
                reading,
                visitor,
                Subject.node(node),
                Stream.of(Act.MAINTENANCE_OFF, Act.MAINTENANCE_ON, Act.CONFIRM_OFF, Act.RELEASE, Act.TAKE_OVER));
    }

    /** "I am on it", and what can end that trouble. */
    public List<Button> forFinding(Reading reading, Visitor visitor, Finding finding) {
        Stream<Act> remedies = switch (finding.area()) {
            case GUEST -> Stream.of(Act.CLEAR, Act.ACCEPT_LOSS);
            case COPIES -> Stream.of(Act.RESUME);
            case BACKUP -> Stream.of(Act.BACK_UP, Act.PROVE);
            case NODE -> Stream.of(Act.MAINTENANCE_OFF, Act.CONFIRM_OFF);
            case LOG, MAJORITY, GUARD, POOL, DISK, CLOCK, FENCING, READINESS, PLAN, PROMISES, PATHS -> Stream.empty();
        };
        return buttons(
                reading,
                visitor,
                subjectOf(finding),
                Stream.concat(Stream.of(Act.CLAIM, Act.RELEASE, Act.TAKE_OVER), remedies));
    }

    /** What a person claims who works on that finding. */
    public static Subject subjectOf(Finding finding) {
        return switch (finding.area()) {
            case GUEST, COPIES, BACKUP, READINESS -> Subject.guest(finding.subject());
            case NODE, GUARD, POOL, DISK, CLOCK, FENCING, PROMISES -> Subject.node(finding.subject());
            case LOG, MAJORITY, PLAN, PATHS -> Subject.CLUSTER;
        };
    }

    public List<Button> forAlerts(Reading reading, Visitor visitor) {
        return buttons(reading, visitor, Subject.CLUSTER, Stream.of(Act.TEST_ALERT, Act.SILENCE, Act.END_SILENCE));
    }

    private List<Button> buttons(Reading reading, Visitor visitor, Subject subject, Stream<Act> acts) {
        return acts.map(act -> new Intent(act, subject))
                .filter(intent -> intent.isOpenTo(visitor.role()) && AvailableActions.isCurrent(reading))
                .filter(intent ->
                        AvailableActions.fits(intent, reading.overview().state(), names.of(visitor)))
                .map(intent -> intent.button(reading.overview().state()))
                .toList();
    }
}
