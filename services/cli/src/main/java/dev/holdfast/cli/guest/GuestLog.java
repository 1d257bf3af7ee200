package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.terminal.Viewer;
import dev.holdfast.view.output.Fields;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the output of a guest. */
@Command(
        name = "log",
        description = {"Show the end of a guest's output, from any host."},
        footer = {"  ./holdfast guest log shop-db"})
final class GuestLog extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Override
    public Integer call() {
        return operate(change, context -> {
            List<String> lines = new Viewer(context.operator(), guest)
                    .log()
                    .lines()
                    .map(PlainText::line)
                    .toList();
            return done(String.join("\n", lines), Fields.of("guest", guest).and("lines", lines));
        });
    }
}
