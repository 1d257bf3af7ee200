package dev.holdfast.operations.guest;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.PatientState;
import dev.holdfast.view.Failure;
import dev.holdfast.view.overview.GuestPlace;
import dev.holdfast.view.overview.TransfersUnderWay;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Optional;

/** Asks for a move, waits for its end, and shows how far a live migration is. */
public record FollowedMove(ClusterAccess access, String guest, ProgressListener.Transfer progress) {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** Answers where it runs then, and fails if that is still the node that it was to leave. */
    public Operator.Answer ask(Operator operator, OperatorCommand.Switchover request) {
        String from = GuestPlace.of(guestIn(new StateReader(access).state())).node();
        Operator.Answer answer = operator.ask(request);
        return answer.accepted() ? answer.withText(await(from)) : answer;
    }

    private String await(String from) {
        PatientState states = PatientState.showing(access, progress);
        GuestState now = guestIn(states.get());
        for (; now.move() != null && now.isWanted(); now = guestIn(states.get())) {
            show(now);
            Waiting.pause(BETWEEN_LOOKS);
        }
        if (now.isWanted() && now.lastWriter().node().equals(from)) {
            throw Failure.failed(guest + " stays on " + from
                    + Optional.ofNullable(now.migration())
                            .map(Migration::failure)
                            .map(why -> ": " + why)
                            .orElse("; 'why " + guest + "' has the reason"));
        }
        return guest + (now.isWanted() ? " runs on " + now.lastWriter().node() : " does not run");
    }

    private GuestState guestIn(ClusterState state) {
        return Optional.ofNullable(state.guests().get(guest))
                .orElseThrow(() -> Failure.failed("no guest '" + guest + "'. 'guest list' shows them"));
    }

    /** Empty also if the log does not answer: the next look at the state waits for it. */
    private Optional<ReplicaReport.TransferUnderWay> sent(Migration open) {
        try {
            return TransfersUnderWay.read(access).to(guest, open.target().node());
        } catch (Failure silent) {
            return Optional.empty();
        }
    }

    private void show(GuestState now) {
        Optional<ReplicaReport.TransferUnderWay> sent = now.openMigration().flatMap(this::sent);
        String step = now.waiting() != null
                ? PlainReason.of(now.waiting().reason())
                : now.openMigration()
                        .map(Migration::toString)
                        .orElse(GuestPlace.of(now).phase());
        progress.at(
                step,
                sent.map(each -> each.bytes()).orElse(0L),
                sent.map(each -> each.total()).orElse(0L));
    }
}
