package dev.holdfast.console.act;

import dev.holdfast.core.alert.Subject.Kind;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** What a person can do in the console, and to what. */
enum Act {
    START("Start", Kind.GUEST),
    STOP("Stop", Kind.GUEST),
    SWITCH_OVER("Switch over", Kind.GUEST),
    CLEAR("Clear the error", Kind.GUEST),
    RESUME("Resume replication", Kind.GUEST),
    ACCEPT_LOSS("Accept the loss", Kind.GUEST),
    BACK_UP("Back up now", Kind.GUEST),
    PROVE("Prove now", Kind.GUEST),
    MAINTENANCE_ON("Begin maintenance", Kind.NODE),
    MAINTENANCE_OFF("End maintenance", Kind.NODE),
    CONFIRM_OFF("The node is off", Kind.NODE),
    CLAIM("I am on it", Kind.values()),
    RELEASE("I am no longer on it", Kind.values()),
    TAKE_OVER("Take over", Kind.values()),
    TEST_ALERT("Send a test alert", Kind.CLUSTER),
    SILENCE("Silence alerts", Kind.CLUSTER),
    END_SILENCE("End the silence", Kind.CLUSTER);

    private final String label;
    private final Set<Kind> subjects;

    Act(String label, Kind... subjects) {
        this.label = label;
        this.subjects = Set.of(subjects);
    }

    static Optional<Act> named(String word) {
        return Arrays.stream(values()).filter(act -> act.word().equals(word)).findFirst();
    }

    /** Its name in links and forms. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String label() {
        return label;
    }

    boolean appliesTo(Kind subject) {
        return subjects.contains(subject);
    }

    /** Whether it interrupts a service or can lose data. */
    boolean hurts() {
        return switch (this) {
            case STOP, SWITCH_OVER, ACCEPT_LOSS, MAINTENANCE_ON, CONFIRM_OFF -> true;
            default -> false;
        };
    }

    /** Whether it can take a replica or room from a guest that it does not name, or end one unasked. */
    boolean mayCost() {
        return switch (this) {
            case START, SWITCH_OVER, MAINTENANCE_ON -> true;
            default -> false;
        };
    }

    boolean needsReason() {
        return switch (this) {
            case CLAIM, RELEASE, TAKE_OVER, TEST_ALERT, BACK_UP, PROVE -> false;
            default -> true;
        };
    }
}
