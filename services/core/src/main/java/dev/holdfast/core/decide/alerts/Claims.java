package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Observation;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Who works on what: one person for each subject, until it has been well for the settling time, or for a day. */
final class Claims {

    static final int MOST = 100;

    private static final Duration OLDEST = Duration.ofHours(24);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Claims() {}

    static Answer claim(Turn turn, OperatorCommand command, OperatorCommand.ClaimTrouble request) {
        ClusterState state = turn.state();
        Subject subject = request.subject();
        String who = StoredText.of(command.who());
        Claim held = state.attention().claim(subject).orElse(null);
        if (!exists(state, subject)) {
            return Answer.no(
                    subject.kind() == Subject.Kind.GUEST
                            ? Reason.of("unknown-guest", "no guest '%s'", subject.name())
                            : Answer.noNode(state, subject.name()));
        }
        if (held != null && !isOf(held, who) && !request.takeOver()) {
            return Answer.no(Reason.of("claimed-by-another", "%s; talk to them, or take over", holder(state, held)));
        }
        if (held == null && state.attention().claims().size() >= MOST) {
            return Answer.no(Reason.of(
                    "too-many-claims",
                    "%s subjects are claimed, which is the limit; claim their node or the cluster instead",
                    MOST));
        }
        turn.decide(
                Rule.OPERATOR,
                new AttentionEvent.TroubleClaimed(new Claim(
                        subject,
                        who,
                        StoredText.masked(command.why()),
                        command.at(),
                        state.clock().now(),
                        null)));
        return Answer.yes(Reason.of(
                "claim-accepted",
                "%s works on %s%s",
                Claim.personOf(who),
                subject,
                held == null || isOf(held, who)
                        ? ""
                        : Reason.of("claim-taken-over", " instead of %s", Claim.personOf(held.who()))));
    }

    static Answer release(Turn turn, OperatorCommand command, Subject subject) {
        Claim held = turn.state().attention().claim(subject).orElse(null);
        if (held == null) {
            return Answer.no(Reason.of("not-claimed", "nobody works on %s", subject));
        }
        if (!isOf(held, StoredText.of(command.who()))) {
            return Answer.no(
                    Reason.of("claim-of-another", "%s; take over before you release it", holder(turn.state(), held)));
        }
        turn.decide(
                Rule.OPERATOR,
                Reason.of("released", "it was released"),
                text -> new AttentionEvent.ClaimEnded(subject, held.who(), text));
        return Answer.yes(Reason.of("claim-released", "nobody works on %s now", subject));
    }

    static void review(Turn turn, AlertConditions symptoms) {
        Attention attention = turn.state().attention();
        Duration now = turn.state().clock().now();
        Duration settle = attention.alertsOn() ? attention.settle() : Attention.DEFAULT_SETTLE;
        List<Claim> claims = attention.claims().stream()
                .map(claim -> claim.withWellSince(
                        symptoms.isWell(claim.subject()) ? Troubles.firstOf(claim.wellSince(), now) : null))
                .toList();
        turn.observe(state -> Observation.claims(state, claims));
        for (Claim claim : claims) {
            if (!exists(turn.state(), claim.subject())) {
                end(turn, claim, Reason.of("subject-removed", "it was removed"));
            } else if (Troubles.hasPassed(settle, claim.wellSince(), now)) {
                end(turn, claim, Reason.of("subject-well", "it is well again"));
            } else if (Troubles.hasPassed(OLDEST, claim.since(), now)) {
                end(turn, claim, Reason.of("claim-expired", "the claim is 24 h old"));
            }
        }
    }

    private static void end(Turn turn, Claim claim, Reason reason) {
        turn.decide(Rule.TROUBLE, reason, text -> new AttentionEvent.ClaimEnded(claim.subject(), claim.who(), text));
    }

    private static boolean exists(ClusterState state, Subject subject) {
        return switch (subject.kind()) {
            case CLUSTER -> subject.equals(Subject.CLUSTER);
            case NODE -> state.isNode(subject.name());
            case GUEST -> state.guests().containsKey(subject.name());
        };
    }

    private static boolean isOf(Claim claim, String who) {
        return Claim.personOf(claim.who()).equals(Claim.personOf(who));
    }

    private static Reason holder(ClusterState state, Claim claim) {
        return Reason.of(
                "claim-holder",
                "%s has worked on %s since %s (%s)",
                Claim.personOf(claim.who()),
                claim.subject(),
                TIME.format(claim.at()),
                StoredText.span(state.clock().now().minus(claim.since())));
    }
}
