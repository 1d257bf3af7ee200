package dev.holdfast.host.lookup;

import java.io.IOException;

/** This node lacks something that a guest needs. Another node may have it. The message says what to do. */
public final class Lack extends IOException {

    private static final long serialVersionUID = 1L;

    private final String brief;

    /** @param brief the end of a sentence that begins with the node, as {@code has no bridge br1} */
    public Lack(String brief, String message) {
        super(message);
        this.brief = brief;
    }

    public String brief() {
        return brief;
    }
}
