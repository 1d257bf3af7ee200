package dev.holdfast.console.act;

import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Seen;
import dev.holdfast.view.Failure;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The form under a question. It holds all that makes the command, so that a restart of the console loses nothing.
 *
 * @param id of the command
 * @param cluster the id of the cluster whose console made it
 * @param made when the facts of its question were read
 */
record Form(Intent intent, String id, String cluster, Instant made, Seen seen, Typed typed) {

    /** After this the question is asked again. The decision maker remembers only the newest ids. */
    static final Duration VALID_FOR = Duration.ofMinutes(15);

    /** Follows the node in the choice of a switchover that was offered as a live one. */
    static final String LIVE = ":live";

    private static final Duration LONGEST_SILENCE = Duration.ofDays(7);
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** @throws Failure if a hidden field is missing or damaged */
    static Form of(Request request) {
        Intent intent = Intent.of(request);
        try {
            return new Form(
                    intent,
                    idOf(request).orElseThrow(),
                    request.parameter("cluster").orElseThrow(),
                    Instant.parse(request.parameter("made").orElseThrow()),
                    SeenFields.from(request),
                    Typed.of(request));
        } catch (NoSuchElementException | IllegalArgumentException | DateTimeException damaged) {
            throw Failure.badInput("This form is incomplete, so nothing was sent. Open the question again.");
        }
    }

    static Optional<String> idOf(Request request) {
        return request.parameter("id").filter(ID.asMatchPredicate());
    }

    Map<String, String> hiddenFields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("do", intent.act().word());
        fields.put("guest", intent.guest());
        fields.put("node", intent.node());
        fields.put("id", id);
        fields.put("cluster", cluster);
        fields.put("made", made.toString());
        fields.putAll(SeenFields.of(seen));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    boolean isExpired(Instant now) {
        return Duration.between(made, now).abs().compareTo(VALID_FOR) > 0;
    }

    /** What the person has to correct, by the name of the field. */
    Map<String, String> errors(Visitor visitor, Instant now) {
        Map<String, String> errors = new LinkedHashMap<>();
        Act act = intent.act();
        if (act == Act.SWITCH_OVER
                && (typed.choice().isEmpty() || typed.choice().length() > Typed.LONGEST_NAME)) {
            errors.put("choice", "Choose a node.");
        }
        if (act == Act.SILENCE && silence(now).isEmpty()) {
            errors.put("choice", "Choose when the silence ends.");
        }
        if (act == Act.CONFIRM_OFF && !typed.confirm().equalsIgnoreCase(intent.name())) {
            errors.put("confirm", "Type the name of the node that you saw without power: " + intent.name());
        }
        textError("reason", typed.why(), act.needsReason(), Typed.LONGEST_REASON)
                .ifPresent(text -> errors.put("why", text));
        if (visitor.name().isEmpty()) {
            textError("name", typed.who(), true, Typed.LONGEST_NAME).ifPresent(text -> errors.put("who", text));
        }
        return errors;
    }

    private static Optional<String> textError(String field, String text, boolean required, int longest) {
        if (text.length() > longest) {
            return Optional.of("Your " + field + " has " + text.length() + " characters. Use " + longest + " at most.");
        }
        return required && text.isEmpty() ? Optional.of("Give your " + field + ".") : Optional.empty();
    }

    private Optional<Duration> silence(Instant now) {
        try {
            return Optional.of(
                            Duration.between(now, Instant.parse(typed.choice())).truncatedTo(ChronoUnit.SECONDS))
                    .filter(time -> time.isPositive() && time.compareTo(LONGEST_SILENCE) <= 0);
        } catch (DateTimeException noTime) {
            return Optional.empty();
        }
    }

    /** The command of a form without errors. */
    OperatorCommand command(Visitor visitor, Instant now) {
        String who = visitor.name().isEmpty() ? typed.who() : visitor.name();
        return new OperatorCommand(
                id,
                who,
                typed.why(),
                now,
                request(intent, typed.choice(), silence(now).orElse(null)),
                seen);
    }

    /**
     * @param to the node of a switchover
     * @param silence for how long alerts are silenced
     */
    static OperatorCommand.Request request(Intent intent, String to, Duration silence) {
        String name = intent.name();
        return switch (intent.act()) {
            case START -> new OperatorCommand.RequestStart(name);
            case STOP -> new OperatorCommand.RequestStop(name);
            case SWITCH_OVER ->
                to != null && to.endsWith(LIVE)
                        ? new OperatorCommand.Switchover(name, to.replace(LIVE, ""), false, 0, true)
                        : new OperatorCommand.Switchover(name, to);
            case CLEAR -> new OperatorCommand.ClearGuest(name);
            case RESUME -> new OperatorCommand.ResumeReplication(name);
            case ACCEPT_LOSS -> new OperatorCommand.AcceptLoss(name);
            case BACK_UP -> new OperatorCommand.RequestBackup(name);
            case PROVE -> new OperatorCommand.RequestProof(name, null);
            case MAINTENANCE_ON -> new OperatorCommand.BeginMaintenance(name);
            case MAINTENANCE_OFF -> new OperatorCommand.EndMaintenance(name);
            case CONFIRM_OFF -> new OperatorCommand.ConfirmOff(name);
            case CLAIM -> new OperatorCommand.ClaimTrouble(intent.subject(), false);
            case TAKE_OVER -> new OperatorCommand.ClaimTrouble(intent.subject(), true);
            case RELEASE -> new OperatorCommand.ReleaseTrouble(intent.subject());
            case TEST_ALERT -> new OperatorCommand.TestAlert(null);
            case SILENCE -> new OperatorCommand.SilenceAlerts(silence);
            case END_SILENCE -> new OperatorCommand.SilenceAlerts(Duration.ZERO);
        };
    }
}
