package dev.holdfast.console.manage;

import dev.holdfast.console.act.Button;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What an operator can look at of a guest, on whichever node it runs. */
public enum ViewKind {
    SCREEN("Screen"),
    SERIAL("Serial line"),
    USAGE("Usage"),
    LOG("Log");

    private final String label;

    ViewKind(String label) {
        this.label = label;
    }

    static ViewKind of(Request request) {
        request.visitor().require(Role.OPERATE);
        return Stream.of(values())
                .filter(view -> request.parameter("of").orElse("").equals(view.word()))
                .findFirst()
                .orElseThrow(
                        () -> Failure.badInput("This link names nothing to show. Use a button of a guest's page."));
    }

    public static List<Button> buttons(GuestState guest, Visitor visitor) {
        return Stream.of(values())
                .filter(view -> visitor.role() != Role.LOOK
                        && (view == LOG || guest.spec().machine() != null))
                .map(view -> new Button(view.label, Link.to("/view", "of", view.word(), "guest", guest.name()), false))
                .toList();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String label() {
        return label;
    }
}
