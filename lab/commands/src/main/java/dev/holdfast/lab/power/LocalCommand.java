package dev.holdfast.lab.power;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** A command of the command line, run in this process on a cluster of this host. */
public final class LocalCommand {

    private LocalCommand() {}

    /** @throws Failure with all that it wrote, unless it succeeds */
    public static void run(LocalCluster cluster, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--data", cluster.folder().root().toString()));
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        if (Holdfast.commandLineFor(arguments).setOut(out).setErr(out).execute(all.toArray(String[]::new))
                != ExitCode.OK) {
            throw Failure.failed("'" + String.join(" ", arguments) + "' failed: "
                    + said.toString().strip());
        }
    }
}
