package dev.holdfast.cli.fence;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Reason;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stores the password of a fence device on the nodes of this machine. */
@Command(
        name = "secret",
        description = {
            "Store the password of a fence device on this machine.",
            "Asks for it without echo, or reads one line from standard input. Writes security/fencing/NAME, mode 0600, in the folder "
                    + "of each node on this machine.",
            "Secrets are not on the log: run the command on each machine. No node needs a restart.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast fence secret bmc",
        })
public final class FenceSecret extends Verb {

    @Parameters(paramLabel = "NAME", description = "Its name in the fencing file, as in secrets: {password: NAME}.")
    private String name;

    @Override
    public Integer call() {
        if (!FenceSecrets.isName(name)) {
            throw Failure.badInput(
                    "NAME must be up to 63 letters, digits, - and _. Give the name here, not the password");
        }
        ClusterFolder folder = new ClusterFolder(isAnywhere() || NodeHere.find().isEmpty() ? data() : NodeHere.FOLDERS);
        Map<String, ReceiversFile> here = ReceiversFile.onThisMachine(config(), folder);
        if (here.isEmpty()) {
            throw Failure.failed(
                    "no node's folder is in " + folder.root() + ". Run the command on the machine of each node");
        }
        Console console = System.console();
        String value = console != null && console.isTerminal() ? typed(console) : piped(System.in);
        FenceSecrets.refusal(value).ifPresent(why -> {
            throw Failure.badInput(why);
        });
        here.keySet().forEach(node -> write(FenceSecrets.of(folder.node(node)), value));
        List<String> elsewhere = config().nodes().stream()
                .filter(node -> !here.containsKey(node))
                .toList();
        screen().result(
                        "Stored secret " + name + " on " + String.join(", ", here.keySet()) + "."
                                + (elsewhere.isEmpty()
                                        ? ""
                                        : " Run the same command on " + String.join(", ", elsewhere) + "."),
                        Fields.of("secret", name)
                                .and("installed", List.copyOf(here.keySet()))
                                .and("elsewhere", elsewhere));
        return ExitCode.OK;
    }

    private String typed(Console console) {
        char[] first = console.readPassword("Secret %s: ", name);
        if (first == null || !Arrays.equals(first, console.readPassword("Once more: "))) {
            throw Failure.badInput("the two entries differ. Nothing was stored");
        }
        return new String(first);
    }

    /** Without the byte order mark and the line end that a file or {@code echo} adds. */
    static String piped(InputStream in) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(2 * FenceSecrets.MOST_BYTES));
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString().replaceAll("\\A\\uFEFF|[\r\n]+\\z", "");
        } catch (CharacterCodingException foreign) {
            throw Failure.badInput("standard input is not UTF-8 text. Save the secret as UTF-8, or type it");
        } catch (IOException unreadable) {
            throw Failure.failed("cannot read standard input: " + Reason.of(unreadable));
        }
    }

    private void write(FenceSecrets secrets, String value) {
        try {
            secrets.write(name, value);
        } catch (IOException unwritable) {
            throw Failure.failed("cannot write " + secrets.file(name) + ": " + Reason.of(unwritable)
                    + ". Repeat the command as the node's user");
        }
    }
}
