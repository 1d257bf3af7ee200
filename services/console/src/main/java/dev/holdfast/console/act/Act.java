package dev.holdfast.console.act;

import dev.holdfast.console.http.Link;
import dev.holdfast.messaging.security.Role;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a person can do in the console, and the role that the cluster asks for it. */
enum Act {
    START("Start", Role.OPERATE, false),
    STOP("Stop", Role.OPERATE, true),
    SWITCH_OVER("Switch over", Role.OPERATE, true),
    CLEAR("Clear the error", Role.OPERATE, false),
    RESUME("Resume replication", Role.OPERATE, false),
    ACCEPT_LOSS("Accept the loss", Role.ADMINISTRATE, true),
    MAINTENANCE_ON("Begin maintenance", Role.OPERATE, true),
    MAINTENANCE_OFF("End maintenance", Role.OPERATE, false),
    CONFIRM_OFF("The node is off", Role.ADMINISTRATE, true);

    private final String label;
    private final Role role;
    private final boolean hurts;

    Act(String label, Role role, boolean hurts) {
        this.label = label;
        this.role = role;
        this.hurts = hurts;
    }

    static Optional<Act> named(String word) {
        return Arrays.stream(values()).filter(act -> act.word().equals(word)).findFirst();
    }

    /** Its name in links and forms. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isOpenTo(Role visitor) {
        return visitor.compareTo(role) >= 0;
    }

    Button button(String target) {
        return new Button(label, Link.to("/act", "do", word(), "on", target), hurts);
    }
}
