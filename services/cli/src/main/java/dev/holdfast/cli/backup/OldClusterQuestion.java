package dev.holdfast.cli.backup;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.view.Failure;
import java.util.List;

/**
 * Asks whether the machines of the cluster that made a backup are gone for good. Their silence does not prove that.
 *
 * @param confirmed whether the command line has said so
 */
record OldClusterQuestion(boolean confirmed) {

    /** Returns only if the answer is yes. */
    void require(List<String> clusters) {
        if (confirmed) {
            return;
        }
        String danger = "These backups are from the cluster " + PlainText.line(String.join(", ", clusters))
                + ". Nothing of it answers from here, but it may only be cut off. If it runs again, each guest runs twice.";
        if (!Terminal.isPresent()) {
            throw Failure.failed(danger + " If its hosts are gone for good, add --old-cluster-is-gone");
        }
        String answer = System.console().readLine("%s%nAre its hosts gone for good? Type 'gone' to go on: ", danger);
        if (answer == null || !answer.strip().equalsIgnoreCase("gone")) {
            throw Failure.failed("not confirmed. Nothing was restored");
        }
    }
}
