package dev.holdfast.console.act;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.decide.replica.SeenRule;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.LastBeats;
import java.util.List;

/** The question before an act, and what the person sees in it. Both come from one current reading. */
final class Questions {

    private Questions() {}

    static Question about(Intent intent, Reading reading, String person) {
        Overview overview = reading.overview();
        ClusterState state = overview.state();
        if (!AvailableActions.fits(intent, state, person)) {
            return Question.impossible(
                    "Not possible now: " + intent.act().label(),
                    List.of(
                            AvailableActions.exists(intent.subject(), state)
                                    ? "The state of " + intent.subject()
                                            + " does not allow it any more. Go back to see that state."
                                    : "This cluster has no " + intent.subject() + "."));
        }
        Question question = plain(intent, reading);
        return question.isPossible() ? CostNotes.addTo(question, intent, overview) : question;
    }

    private static Question plain(Intent intent, Reading reading) {
        Overview overview = reading.overview();
        ClusterState state = overview.state();
        String name = intent.name();
        AttentionQuestions attention = new AttentionQuestions(state, intent.subject());
        return switch (intent.act()) {
            case START -> new GuestQuestions(state, name).start();
            case STOP -> new GuestQuestions(state, name).stop();
            case SWITCH_OVER -> new GuestQuestions(state, name).switchOver();
            case CLEAR -> new GuestQuestions(state, name).clear();
            case RESUME -> new GuestQuestions(state, name).resume();
            case ACCEPT_LOSS -> new GuestQuestions(state, name).acceptLoss();
            case BACK_UP -> new BackupQuestions(reading, name).backUp();
            case PROVE -> new BackupQuestions(reading, name).prove();
            case MAINTENANCE_ON -> new NodeQuestions(overview, name).beginMaintenance();
            case MAINTENANCE_OFF -> new NodeQuestions(overview, name).endMaintenance();
            case CONFIRM_OFF -> new NodeQuestions(overview, name).confirmOff();
            case CLAIM -> attention.claim();
            case RELEASE -> attention.release();
            case TAKE_OVER -> attention.takeOver();
            case TEST_ALERT -> attention.testAlert();
            case SILENCE -> attention.silence(reading.at());
            case END_SILENCE -> attention.endSilence();
        };
    }

    static Seen seen(Intent intent, Overview overview) {
        return SeenRule.of(
                overview.state(),
                Form.request(intent, null, null),
                node -> overview.beats().of(node).map(LastBeats.Beat::beat));
    }
}
