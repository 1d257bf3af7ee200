package dev.holdfast.operations.support;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.operations.registry.RegistryAccess;
import dev.holdfast.spec.MaskedSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Finds the values that must be masked. A file that is read here never goes into the bundle. */
public final class SecretSources {

    private static final int MOST_BYTES = 64 * 1024;

    private SecretSources() {}

    /** The passwords of the cluster's users, the secrets of alerts, backups and fencing, and those that the environment names. */
    public static List<String> ofMachine(ClusterFolder folder, Map<String, String> environment) {
        List<String> found = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(folder.secrets().folder(), "*.{password,ticket}")) {
            files.forEach(file -> read(file.toString()).ifPresent(found::add));
        } catch (IOException none) {
            // A cluster without access control has no such folder.
        }
        LocalFiles.nodesIn(folder).forEach(node -> found.addAll(new ReceiversFile(folder.node(node)).secrets()));
        LocalFiles.nodesIn(folder).forEach(node -> found.addAll(TargetFile.secretsOn(folder.node(node))));
        LocalFiles.nodesIn(folder).forEach(node -> found.addAll(ofFencing(FenceSecrets.of(folder.node(node)))));
        read(environment.get("HOLDFAST_PASSWORD_FILE")).ifPresent(found::add);
        read(environment.get(RegistryAccess.VARIABLE))
                .map(SecretSources::ofRegistryFile)
                .ifPresent(found::addAll);
        return found;
    }

    /** The password in a URL, as it is written and as it is sent. */
    public static List<String> of(URI url) {
        return url.getUserInfo() == null
                ? List.of()
                : List.of(afterUser(url.getRawUserInfo()), afterUser(url.getUserInfo()));
    }

    /** The passwords that are written in a specification, and those in the files on this machine that it names. */
    public static List<String> of(GuestSpec spec) {
        List<String> found = new ArrayList<>();
        MaskedSpec.of(spec, password -> {
            found.add(password);
            return password;
        });
        String ofProbe = spec.probe() instanceof ProbeSpec.Sql sql ? sql.password() : null;
        Stream.concat(spec.environment().values().stream(), Stream.ofNullable(ofProbe))
                .filter(value -> value.startsWith(Passwords.IN_FILE))
                .forEach(value ->
                        read(value.substring(Passwords.IN_FILE.length())).ifPresent(found::add));
        return found;
    }

    private static List<String> ofFencing(FenceSecrets secrets) {
        try {
            return secrets.names().stream()
                    .flatMap(name -> read(secrets.file(name).toString()).stream())
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static List<String> ofRegistryFile(String text) {
        Properties settings = new Properties();
        try {
            settings.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException malformed) {
            // The settings before the malformed line are loaded.
        }
        List<String> found = new ArrayList<>();
        for (String name : settings.stringPropertyNames()) {
            if (name.endsWith("user.info")) {
                found.add(afterUser(settings.getProperty(name)));
            } else if (Passwords.isName(name) || name.endsWith(".key")) {
                found.add(settings.getProperty(name));
            }
        }
        return found;
    }

    private static String afterUser(String userAndPassword) {
        return userAndPassword.substring(userAndPassword.indexOf(':') + 1);
    }

    private static Optional<String> read(String file) {
        try {
            if (file == null || !Files.isRegularFile(Path.of(file))) {
                return Optional.empty();
            }
            try (InputStream in = Files.newInputStream(Path.of(file))) {
                return Optional.of(new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8));
            }
        } catch (IOException | InvalidPathException unreadable) {
            return Optional.empty();
        }
    }
}
