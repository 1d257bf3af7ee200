package dev.holdfast.operations.doctor;

/**
 * One thing that was looked at.
 *
 * @param name what it is about, one word
 * @param where the node or guest, or {@code cluster}
 * @param measured what was found
 * @param limit what it should be; empty if it is no number
 * @param advice what to do about it; empty if nothing need be done
 */
public record Check(String name, String where, Verdict verdict, String measured, String limit, String advice) {

    public static final String CLUSTER = "cluster";

    public static Check ok(String name, String where, String measured, String limit) {
        return new Check(name, where, Verdict.OK, measured, limit, "");
    }

    /** Worth knowing, and no reason to wake anybody: for monitors it is well. */
    static Check note(String name, String where, String measured, String advice) {
        return new Check(name, where, Verdict.OK, measured, "", advice);
    }

    public boolean isNote() {
        return verdict == Verdict.OK && !advice.isEmpty();
    }

    public static Check warn(String name, String where, String measured, String limit, String advice) {
        return new Check(name, where, Verdict.WARN, measured, limit, advice);
    }

    public static Check fail(String name, String where, String measured, String limit, String advice) {
        return new Check(name, where, Verdict.FAIL, measured, limit, advice);
    }

    /** With advice only where something is to be done. */
    static Check of(Verdict verdict, String name, String where, String measured, String limit, String advice) {
        return new Check(name, where, verdict, measured, limit, verdict == Verdict.OK ? "" : advice);
    }
}
