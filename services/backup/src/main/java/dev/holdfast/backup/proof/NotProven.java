package dev.holdfast.backup.proof;

/** A proof cannot be tried to its end. The message follows "because", and ends with what to do. */
final class NotProven extends Exception {

    private static final long serialVersionUID = 1L;

    NotProven(String reason) {
        super(reason);
    }
}
