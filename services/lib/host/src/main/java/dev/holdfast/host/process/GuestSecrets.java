package dev.holdfast.host.process;

import dev.holdfast.core.guest.Passwords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The secrets that one program or probe is given: reads those that stand in files, and keeps all out of what it says. */
public final class GuestSecrets {

    private static final int MOST_BYTES = 4096;
    /** A shorter one is also a part of other words. */
    private static final int SHORTEST_MASKED = 6;

    private final Set<String> given = new HashSet<>();

    /** @throws IOException if a file that it names cannot be used; says what to do */
    public Map<String, String> environment(Map<String, String> written) throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (Map.Entry<String, String> variable : written.entrySet()) {
            environment.put(variable.getKey(), value("environment." + variable.getKey(), variable.getValue()));
        }
        return environment;
    }

    /** @throws IOException if it names a file that cannot be used; says what to do */
    public String value(String field, String written) throws IOException {
        if (!written.startsWith(Passwords.IN_FILE)) {
            return Passwords.masked(field, written, this::remembered);
        }
        try {
            return remembered(read(Path.of(written.substring(Passwords.IN_FILE.length()))));
        } catch (AccessDeniedException closed) {
            throw new IOException(field + ": '" + written + "' cannot be read: make the node's user the owner of the file", closed);
        } catch (IOException unusable) {
            throw new IOException(field + ": '" + written + "' " + unusable.getMessage(), unusable);
        }
    }

    /** The text without the secrets that were handed out. */
    public String masked(String text) {
        return Passwords.masked(given.stream()
                .filter(secret -> secret.length() >= SHORTEST_MASKED)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .reduce(text, (rest, secret) -> rest.replace(secret, Passwords.MASK)));
    }

    private String remembered(String secret) {
        secret.lines().forEach(given::add);
        return secret;
    }

    private static String read(Path file) throws IOException {
        if (!file.isAbsolute() || !Files.isRegularFile(file)) {
            throw new IOException("is not a file on this node: create it on every node, and name it by its absolute path");
        }
        if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
            throw new IOException("can be read by every user: chmod 600 " + file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            String secret = new String(bytes, StandardCharsets.UTF_8).replaceFirst("\\r?\\n\\z", "");
            if (secret.isEmpty() || bytes.length > MOST_BYTES || secret.contains("\0") || secret.contains("\uFFFD")) {
                throw new IOException("must hold 1 to " + MOST_BYTES + " bytes of text in UTF-8");
            }
            return secret;
        }
    }
}
