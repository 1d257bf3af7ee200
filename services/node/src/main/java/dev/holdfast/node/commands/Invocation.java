package dev.holdfast.node.commands;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A command as its caller has typed it.
 *
 * @param code names the caller's user and jar. A node runs only the commands of its own
 * @param home the caller's installation; empty if it names none
 * @param terminalWidth 0 if the terminal does not say, and {@link #NO_TERMINAL} without one
 */
public record Invocation(
        String code,
        String home,
        Path workingFolder,
        int terminalWidth,
        List<String> arguments,
        Map<String, String> environment) {
    public static final int NO_TERMINAL = -1;
    /** The name of the node's endpoint. */
    public static final String ENDPOINT = "commands";

    private static final int MOST_WORDS = 1000;

    /** Of this process. An update replaces the jar, and the node runs the old one until its reload. */
    public static String ownCode() {
        File jar = new File(URI.create(Invocation.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        return String.join(
                " ", System.getProperty("user.name"), Long.toString(jar.length()), Long.toString(jar.lastModified()));
    }

    public void write(DataOutputStream out) throws IOException {
        out.writeUTF(code);
        out.writeUTF(home);
        out.writeUTF(workingFolder.toString());
        out.writeInt(terminalWidth);
        out.writeInt(arguments.size());
        for (String argument : arguments) {
            out.writeUTF(argument);
        }
        out.writeInt(environment.size());
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            out.writeUTF(variable.getKey());
            out.writeUTF(variable.getValue());
        }
        out.flush();
    }

    /** @throws IOException also if the caller has other code, whose invocation may have another form */
    static Invocation read(DataInputStream in, String ownCode) throws IOException {
        if (!in.readUTF().equals(ownCode)) {
            throw new IOException("the caller is another user, or runs other code");
        }
        String home = in.readUTF();
        Path workingFolder = Path.of(in.readUTF());
        int terminalWidth = in.readInt();
        List<String> arguments = new ArrayList<>();
        for (int left = count(in); left > 0; left--) {
            arguments.add(in.readUTF());
        }
        Map<String, String> environment = new HashMap<>();
        for (int left = count(in); left > 0; left--) {
            environment.put(in.readUTF(), in.readUTF());
        }
        return new Invocation(ownCode, home, workingFolder, terminalWidth, arguments, environment);
    }

    private static int count(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count > MOST_WORDS) {
            throw new IOException("a command of more than " + MOST_WORDS + " words");
        }
        return count;
    }
}
