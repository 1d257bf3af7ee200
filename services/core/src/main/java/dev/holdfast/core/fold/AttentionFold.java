package dev.holdfast.core.fold;

import dev.holdfast.core.alert.AlertDelivery;
import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** How decisions about troubles, claims and alerts change the state. */
final class AttentionFold {

    private AttentionFold() {}

    static ClusterState apply(ClusterState state, AttentionEvent event) {
        ClusterState next = state.withAttention(
                after(state.attention(), event, state.clock().now()));
        return next.withoutIdleClock();
    }

    private static Attention after(Attention before, AttentionEvent event, Duration now) {
        return switch (event) {
            case AttentionEvent.AlertsEnabled enabled -> before.withSettle(enabled.settle());
            case AttentionEvent.AlertsDisabled _ ->
                before.withSettle(null)
                        .withSilence(null)
                        .withTroubles(List.of())
                        .withOutbox(before.outbox().stream()
                                .filter(each -> each.message().commandId() != null)
                                .toList());
            case AttentionEvent.AlertsFailed _ -> Attention.NONE.withLastResult(before.lastResult());
            case AttentionEvent.AlertsSilenced silenced -> before.withSilence(silenced.silence());
            case AttentionEvent.SilenceEnded _ -> before.withSilence(null);
            case AttentionEvent.TroubleClaimed(Claim claim) ->
                before.withClaims(Stream.concat(claimsBeside(before, claim.subject()), Stream.of(claim))
                        .toList());
            case AttentionEvent.ClaimEnded ended ->
                before.withClaims(claimsBeside(before, ended.subject()).toList());
            case AttentionEvent.TroubleOpened opened ->
                changed(before, List.of(opened.trouble()), trouble -> trouble.opened(opened.says()));
            case AttentionEvent.TroubleClosed closed ->
                changed(
                        before,
                        List.of(closed.trouble()),
                        trouble -> trouble.stage() == Trouble.Stage.TOLD
                                ? trouble.with(Trouble.Stage.OVER).withLost(List.of(), null)
                                : null);
            case AttentionEvent.AlertOrdered order ->
                ordered(order.attempt() == 1 ? told(before, order.message()) : before, order, now);
            case AttentionEvent.AlertAnswered(AlertResult result) -> answered(before, result, now);
        };
    }

    private static Stream<Claim> claimsBeside(Attention attention, Subject subject) {
        return attention.claims().stream().filter(claim -> !claim.subject().equals(subject));
    }

    /** @param change gives null for a trouble that is forgotten */
    private static Attention changed(Attention before, List<TroubleId> ids, UnaryOperator<Trouble> change) {
        return before.withTroubles(before.troubles().stream()
                .flatMap(trouble -> Stream.ofNullable(ids.contains(trouble.id()) ? change.apply(trouble) : trouble))
                .toList());
    }

    private static Attention told(Attention before, AlertMessage message) {
        return changed(before, message.troubles(), trouble -> switch (message.kind()) {
            case TROUBLE -> trouble.with(Trouble.Stage.TOLD);
            case FAILOVER -> trouble.withLost(List.of(), null);
            case OVER -> null;
            case TEST -> trouble;
        });
    }

    private static Attention ordered(Attention before, AttentionEvent.AlertOrdered order, Duration now) {
        AlertDelivery earlier = before.delivery(order.message().id()).orElse(null);
        List<String> tried = new ArrayList<>(earlier == null ? List.of() : earlier.tried());
        tried.add(order.node());
        AlertDelivery delivery = new AlertDelivery(
                order.message(),
                order.node(),
                order.incarnation(),
                order.attempt(),
                earlier == null ? 0 : earlier.rounds(),
                tried,
                now.plus(AlertDelivery.REPORT_WITHIN));
        List<AlertDelivery> outbox = new ArrayList<>(before.outbox());
        if (earlier == null) {
            outbox.add(delivery);
        } else {
            outbox.set(outbox.indexOf(earlier), delivery);
        }
        return before.withOutbox(outbox);
    }

    /** A pause before the next attempt ends a round. */
    private static Attention answered(Attention before, AlertResult result, Duration now) {
        AlertDelivery delivery = before.delivery(result.messageId())
                .orElseThrow(() -> new IllegalStateException("no alert " + result.messageId() + " was ordered"));
        List<AlertDelivery> outbox = new ArrayList<>(before.outbox());
        if (result.retryIn() == null) {
            outbox.remove(delivery);
        } else {
            boolean endsRound = !result.retryIn().isZero();
            outbox.set(
                    outbox.indexOf(delivery),
                    new AlertDelivery(
                            delivery.message(),
                            delivery.node(),
                            null,
                            delivery.attempt(),
                            delivery.rounds() + (endsRound ? 1 : 0),
                            endsRound ? List.of() : delivery.tried(),
                            now.plus(result.retryIn())));
        }
        return before.withOutbox(outbox).withLastResult(result);
    }
}
