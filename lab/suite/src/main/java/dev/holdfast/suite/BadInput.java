package dev.holdfast.suite;

/** An option or a line of a file that cannot be used. The message names it and the remedy. */
final class BadInput extends RuntimeException {

    BadInput(String message) {
        super(message);
    }
}
