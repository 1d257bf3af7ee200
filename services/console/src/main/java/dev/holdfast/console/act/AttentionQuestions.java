package dev.holdfast.console.act;

import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The questions before acts on claims and alerts, and who is on a subject already. */
final class AttentionQuestions {

    /** Each is longer than a form is valid. */
    private static final List<Duration> SILENCES = Stream.of(30, 60, 2 * 60, 4 * 60, 8 * 60, 24 * 60)
            .map(Duration::ofMinutes)
            .toList();

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE HH:mm z", Locale.ENGLISH);
    private static final int CLAIMS_NAMED = 5;

    private final ClusterState state;
    private final Subject subject;

    AttentionQuestions(ClusterState state, Subject subject) {
        this.state = state;
        this.subject = subject;
    }

    Question claim() {
        return Question.of(
                "Do you work on " + subject + "?",
                List.of(
                        "Everybody sees your name at " + subject + ", and is told so before an act on it.",
                        "It locks nothing: others can still act."),
                "I am on it");
    }

    Question takeOver() {
        return Question.of(
                "Take over the work on " + subject + "?",
                List.of("Your name replaces that of the other person. Talk to them first, if you can."),
                "Take over");
    }

    Question release() {
        return Question.of(
                "Stop working on " + subject + "?",
                List.of("Your name is no longer shown at " + subject + "."),
                "I am no longer on it");
    }

    Question testAlert() {
        return Question.of(
                "Send a test alert?",
                List.of(
                        "One live node sends a test message to the receivers that are set up on it. The next page shows the result.",
                        state.attention().alertsOn() ? "Alerts are on." : "Alerts are off: no other message is sent."),
                "Send a test alert");
    }

    Question silence(Instant now) {
        List<String> facts = new ArrayList<>(List.of(
                "Nobody gets an alert until then, not even for a failover. What is still wrong afterwards is sent then.",
                "The cluster goes on recovering guests."));
        if (state.attention().silence() != null) {
            facts.add(silenced() + " Your choice replaces that.");
        }
        List<Question.Choice> choices = SILENCES.stream()
                .map(time -> {
                    Instant end = now.truncatedTo(ChronoUnit.MINUTES).plus(time);
                    return new Question.Choice(end.toString(), "Until " + timeOfDay(end) + " (" + Span.of(time) + ")");
                })
                .toList();
        return new Question("Silence alerts?", facts, "", choices, "Silence alerts");
    }

    Question endSilence() {
        return Question.of(
                "End the silence of alerts?",
                List.of(silenced(), "What is wrong now is sent at once."),
                "End the silence");
    }

    private String silenced() {
        AlertSilence silence = state.attention().silence();
        return Claim.personOf(silence.who()) + " silenced alerts until " + timeOfDay(silence.endsAbout())
                + note(silence.why());
    }

    /** Who else works on the subject, on the whole cluster, or on the node of that guest or a guest of that node. */
    List<String> others(String person) {
        return state.attention().claims().stream()
                .filter(claim -> !Claim.personOf(claim.who()).equals(person))
                .filter(claim -> claim.subject().equals(subject)
                        || claim.subject().equals(Subject.CLUSTER)
                        || isOn(claim.subject(), subject)
                        || isOn(subject, claim.subject()))
                .sorted(Comparator.comparing(claim -> !claim.subject().equals(subject)))
                .limit(CLAIMS_NAMED)
                .map(claim -> Claim.personOf(claim.who()) + " has been working on " + claim.subject() + " since "
                        + timeOfDay(claim.at()) + note(claim.why()))
                .toList();
    }

    private boolean isOn(Subject guest, Subject node) {
        GuestState known = guest.kind() == Subject.Kind.GUEST ? state.guests().get(guest.name()) : null;
        return known != null
                && node.kind() == Subject.Kind.NODE
                && (known.mayRunOn(node.name())
                        || known.lastWriter() != null
                                && known.lastWriter().node().equals(node.name()));
    }

    private static String note(String why) {
        return why.isBlank() ? "." : ": " + why;
    }

    private static String timeOfDay(Instant time) {
        return TIME.format(time.atZone(ZoneId.systemDefault()));
    }
}
