package dev.holdfast.cli.fence;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.operations.alerts.SecretInstallation;
import dev.holdfast.operations.fence.FenceSecretStore;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stores the password of a fence device on the nodes of this machine. */
@Command(
        name = "secret",
        description = {
            "Store the password of a fence device on this host.",
            "Asks for it without echo, or reads one line from standard input. Writes security/fencing/NAME, mode 0600, in the folder "
                    + "of each node on this host.",
            "Secrets are not on the log: run the command on each host. No node needs a restart.",
        },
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
        SecretInstallation stored = new FenceSecretStore(config(), nodesHere())
                .store(name, () -> Terminal.isPresent() ? typed(System.console()) : piped(System.in));
        String rest = " Run the same command on " + String.join(", ", stored.elsewhere()) + ".";
        return done(
                "Stored secret " + name + " on " + String.join(", ", stored.here()) + "."
                        + (stored.elsewhere().isEmpty() ? "" : rest),
                Fields.of("secret", name).and("installed", stored.here()).and("elsewhere", stored.elsewhere()));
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
}
