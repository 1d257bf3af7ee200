package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The passwords of fence devices on one node, each in a file of its own. No message holds a value.
 *
 * @param folder {@code NODE/security/fencing}
 */
public record FenceSecrets(Path folder) {

    public static final int MOST_BYTES = 4096;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

    public static FenceSecrets of(NodeFolder node) {
        return new FenceSecrets(node.secrets().folder().resolve("fencing"));
    }

    /** Up to 63 letters, digits, - and _; the first is a letter or a digit. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Why this value would not reach a device as it is; empty if it would. */
    public static Optional<String> refusal(String value) {
        if (value.isEmpty()) {
            return Optional.of("the secret is empty");
        }
        if (value.getBytes(StandardCharsets.UTF_8).length > MOST_BYTES) {
            return Optional.of("the secret is longer than " + MOST_BYTES + " bytes");
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("a secret is one line without control characters");
        }
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return quoted || !value.equals(value.strip())
                ? Optional.of("fence agents strip this: choose another password")
                : Optional.empty();
    }

    /** @throws IllegalArgumentException if that is no name of a secret */
    public Path file(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException("the name of a secret has up to 63 letters, digits, - and _");
        }
        return folder.resolve(name);
    }

    /**
     * Writes the file with mode 0600.
     *
     * @throws IllegalArgumentException if the name or the value is refused
     */
    public void write(String name, String value) throws IOException {
        Path file = file(name);
        refusal(value).ifPresent(why -> {
            throw new IllegalArgumentException(why);
        });
        FileTree.createPrivate(folder.getParent());
        FileTree.createPrivate(folder);
        AtomicFile.replaceSecret(file, value + "\n");
    }

    /** @throws IOException with a message that says what to do */
    public String read(String name) throws IOException {
        String value;
        try (InputStream in = Files.newInputStream(file(name))) {
            value = new String(in.readNBytes(MOST_BYTES + 3), StandardCharsets.UTF_8).replaceFirst("\r?\n\\z", "");
        } catch (NoSuchFileException missing) {
            throw new IOException("secret " + name + " is missing: run 'holdfast fence secret " + name + "'", missing);
        } catch (AccessDeniedException denied) {
            throw new IOException("secret " + name + " cannot be read: check the owner of " + file(name), denied);
        }
        Optional<String> refusal = refusal(value);
        if (refusal.isPresent()) {
            throw new IOException("secret " + name + ": " + refusal.get());
        }
        return value;
    }

    /** The names of the secrets that this process can read, sorted. */
    public List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                    .map(file -> file.getFileName().toString())
                    .filter(FenceSecrets::isName)
                    .sorted()
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
