package dev.holdfast.cli.terminal;

import dev.holdfast.view.Failure;

/** Asks before something is done that a person has to mean. */
public final class Confirmation {

    private Confirmation() {}

    /** Returns only if the person types that word. Without a terminal it names the flag. */
    public static void require(String consequence, String word) {
        if (!Terminal.isPresent()) {
            throw Failure.badInput(consequence + " To go on, add --yes. Nothing was done");
        }
        String answer = System.console().readLine("%s%nType '%s' to go on: ", consequence, word);
        if (answer == null || !answer.strip().equals(word)) {
            throw Failure.failed("not confirmed. Nothing was done");
        }
    }
}
