package dev.holdfast.cli.links;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.io.IOException;

/** Asks something of the links' process. */
abstract class LinksVerb extends Verb {

    abstract void ask(LinksClient links) throws IOException;

    @Override
    public final Integer call() {
        try {
            ask(cluster().links());
            return ExitCode.OK;
        } catch (IllegalArgumentException refused) {
            throw Failure.badInput(refused.getMessage());
        } catch (IOException gone) {
            throw Failure.noAnswer("the links of the cluster in " + data() + " are not running. Start them with './holdfast up'");
        }
    }
}
