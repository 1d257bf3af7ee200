package dev.holdfast.audit.seek;

/** The index of decisions does not match the journal, so only a fold of the whole journal can answer. */
public final class IndexMismatch extends RuntimeException {

    private static final long serialVersionUID = 1;

    public IndexMismatch(String reason) {
        super(reason);
    }
}
