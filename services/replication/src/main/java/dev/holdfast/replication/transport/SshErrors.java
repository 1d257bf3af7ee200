package dev.holdfast.replication.transport;

import dev.holdfast.cluster.ssh.SshSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a client process says on its standard error, read to its end so that it never waits for us. */
final class SshErrors {

    private static final int MOST_READ = 4096;
    /** The last ones: a banner of any length comes before the reason. */
    private static final int MAX_LINES = 6;
    private static final int MAX_LENGTH = 300;
    private static final String KEY_REFUSED = "Permission denied (";
    private static final String HOST_REFUSED = "Host key verification failed";

    private final List<String> lines = new ArrayList<>();
    private final Thread reader;

    private SshErrors(InputStream stream) {
        this.reader = Thread.ofVirtual().name("ssh-errors").start(() -> collect(stream));
    }

    static SshErrors read(InputStream stream) {
        return new SshErrors(stream);
    }

    /** Empty if it said nothing. @param millis to wait for its end */
    Optional<String> text(long millis) {
        try {
            reader.join(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (lines) {
            return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", lines));
        }
    }

    /** The client's own words, behind a sentence that says what to do if the case is known. */
    static String explain(String said, SshRoute route) {
        SshSettings settings = route.settings();
        String sentence = "";
        if (said.contains("has changed and you have requested")) {
            sentence = "the machine's host key is not the one known for " + route.alias() + " in "
                    + settings.knownHosts() + "; if you replaced the key, update its line: ";
        } else if (said.contains(HOST_REFUSED)) {
            sentence = "no host key of " + route.alias() + " is in " + settings.knownHosts()
                    + "; add the line that 'node ssh-key' prints there: ";
        } else if (said.contains(KEY_REFUSED)) {
            sentence = "the host does not let user " + settings.user() + " in with key " + settings.keyFile()
                    + "; add the line that 'node ssh-key' prints here to the user's authorized_keys there: ";
        } else if (said.contains("administratively prohibited")) {
            sentence = "the line of this node's key in authorized_keys there does not permit " + route.targetText()
                    + ", or sshd_config there forbids it (AllowTcpForwarding, DisableForwarding, PermitOpen): ";
        } else if (said.contains("open failed: connect failed")) {
            sentence = "sshd lets us in, but nothing listens at " + route.targetText() + " there; check that the node runs "
                    + "with transport ssh: ";
        }
        return sentence + said;
    }

    /** Whether the login itself failed, which sshd counts against the address it came from. */
    static boolean isFailedLogin(String said) {
        return said.contains(KEY_REFUSED) || said.contains(HOST_REFUSED);
    }

    private void collect(InputStream stream) {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            // The other host decides what comes here, so a line is cut.
            StringBuilder line = new StringBuilder();
            for (int next = in.read(); next >= 0; next = in.read()) {
                if (next == '\n' || next == '\r') {
                    keep(line.toString().strip());
                    line.setLength(0);
                } else if (line.length() < MOST_READ) {
                    line.append((char) next);
                }
            }
            keep(line.toString().strip());
        } catch (IOException e) {
            // It was killed.
        }
    }

    private void keep(String line) {
        // The frame of the warning about a changed key.
        if (line.isEmpty() || line.startsWith("@")) {
            return;
        }
        synchronized (lines) {
            if (lines.size() == MAX_LINES) {
                lines.removeFirst();
            }
            lines.add(line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "…" : line);
        }
    }
}
