package dev.holdfast.operations.support;

/** What one command printed, and its exit code. */
public record CommandOutput(int code, String out, String err) {

    /** Whether it has a result. The doctor has one also when its exit code is not 0. */
    boolean hasResult() {
        return code == 0 || !out.isBlank();
    }

    String error() {
        return err.replaceAll("(?m)^holdfast: ", "").strip();
    }
}
