package dev.holdfast.operations.registry;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/**
 * As whom the command line asks a registry, and whose certificate it trusts there: settings of Confluent's client under
 * their usual names, from a file that its other clients can share. Only the command line needs them; no node asks a
 * registry.
 */
public final class RegistryAccess {

    /** Name of the environment variable that names the file. */
    public static final String VARIABLE = "HOLDFAST_REGISTRY_CONFIG";

    /** For a registry that answers everybody. */
    public static final RegistryAccess OPEN = new RegistryAccess(Map.of());

    /** What such a file is for. The rest of the client's settings is ours to choose. */
    private static final Set<String> ALLOWED = Set.of("basic.auth.", "bearer.auth.", "schema.registry.ssl.");

    private final Map<String, String> settings;

    private RegistryAccess(Map<String, String> settings) {
        this.settings = Map.copyOf(settings);
    }

    /**
     * As the environment says.
     *
     * @param environment for example {@code System.getenv()}
     * @throws RegistryException if it names a file that cannot be used
     */
    public static RegistryAccess of(Map<String, String> environment) {
        String file = environment.getOrDefault(VARIABLE, "");
        return file.isEmpty() ? OPEN : read(Path.of(file));
    }

    /**
     * From a file of properties.
     *
     * @throws RegistryException if it cannot be read, if others than its owner can, or if it says anything that is not
     *     about access; no message quotes a value
     */
    public static RegistryAccess read(Path file) {
        Properties said = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            requirePrivate(file);
            said.load(reader);
        } catch (IOException | IllegalArgumentException e) {
            throw new RegistryException(VARIABLE + " = " + file + ": cannot be read: " + reason(e), e);
        }
        Map<String, String> settings = new TreeMap<>();
        for (String key : said.stringPropertyNames()) {
            if (ALLOWED.stream().noneMatch(key::startsWith)) {
                throw new RegistryException(VARIABLE + " = " + file + ": '" + key + "' is not allowed there: only basic.auth.*, "
                        + "bearer.auth.* and schema.registry.ssl.* are");
            }
            settings.put(key, said.getProperty(key).strip());
        }
        return new RegistryAccess(settings);
    }

    private static void requirePrivate(Path file) throws IOException {
        Set<PosixFilePermission> open = Files.getPosixFilePermissions(file);
        open.removeAll(Set.of(
                PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE));
        if (!open.isEmpty()) {
            throw new RegistryException(VARIABLE + " = " + file + ": it holds secrets, but other users can read or write it. Run "
                    + "'chmod 600 " + file + "'");
        }
    }

    /** The message of a missing file is its name and nothing else. */
    private static String reason(Exception failed) {
        return failed instanceof java.nio.file.NoSuchFileException ? "there is no such file" : failed.getMessage();
    }

    /** As Confluent's client takes them. */
    Map<String, String> settings() {
        return settings;
    }

    /** Without values: they are secrets. */
    @Override
    public String toString() {
        return "registry access by " + new TreeMap<>(settings).keySet();
    }
}
