package dev.holdfast.cli.setup;

import dev.holdfast.cli.verb.SetupVerb;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.setup.join.Enrolment;
import dev.holdfast.setup.join.Lobby;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** Prints a code for one more machine. */
@Command(
        name = "invite",
        description = {
            "Print a 'join' line for one more host, and wait for it.",
            "The host becomes a non-voting node. With 'join --replace NODE' it replaces a lost host. "
                    + "In a cluster with one voter, all three nodes become voters when the third has joined.",
        },
        footer = "  ./holdfast invite")
public final class InviteCommand extends SetupVerb implements TopCommand {

    @Override
    public Integer call() {
        ClusterConfig config = config();
        if (config.reach() instanceof Net) {
            throw Failure.badInput("all nodes of cluster " + config.name() + " are on this host. Add one with './holdfast node add'");
        }
        ClusterFolder folder = currentFolder();
        Lobby lobby = lobby();
        Enrolment enrolment = new Enrolment(folder, config, lobby, command -> run(command, folder, lobby));
        String text = lobby.conclude(config.name(), () -> enrolment.run(address(), timeout()));
        return done(text, Fields.of("name", config.name()).and("node", lobby.members().getFirst().node()));
    }

    /** Its result is not shown: that says how to move the folder by hand. */
    private void run(List<String> command, ClusterFolder folder, Lobby lobby) {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of("--data", folder.root().toString(), "--why", "holdfast join", "--timeout", timeout().toSeconds() + "s"));
        // The growth takes a minute or more, so its steps are shown as they come.
        boolean isLong = command.getLast().equals("grow");
        StringWriter progress = new StringWriter() {
            @Override
            public void flush() {
                if (isLong && !toString().startsWith("holdfast: ")) {
                    toString().lines().forEach(lobby::say);
                    getBuffer().setLength(0);
                }
            }
        };
        int code = root().newCommandLine()
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(progress, true))
                .execute(words.toArray(String[]::new));
        if (code != ExitCode.OK) {
            throw Failure.failed(progress.toString().replaceAll("(?m)^holdfast: ", "").strip() + "\nFix this, then run '"
                    + (isLong ? "cluster grow" : "invite") + "' again.");
        }
        progress.toString().lines().forEach(lobby::say);
    }
}
