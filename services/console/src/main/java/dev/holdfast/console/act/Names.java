package dev.holdfast.console.act;

import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Recent;

/** Who is behind a session. Without access control that is the name which was typed last in it. */
final class Names {

    private static final int SESSIONS = 256;

    private final Recent<String, String> typed = new Recent<>(SESSIONS);

    /** Empty if no name is known yet. */
    String of(Visitor visitor) {
        return visitor.name().isEmpty() ? typed.get(visitor.token()).orElse("") : visitor.name();
    }

    void remember(Visitor visitor, String name) {
        typed.put(visitor.token(), name);
    }
}
