package dev.holdfast.console.login;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.OwnCertificates;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Copies files for a console that runs as its own user. It runs as root, and takes no input from that console. Its group may read the
 * copies. A copy is replaced only when its content changes.
 */
@NullMarked
public final class FileCopier {
    private static final int MAX_BYTES = 16 << 20;

    private final Path state;

    /** @param state the folder that the console can write */
    public FileCopier(Path state) {
        this.state = state.toAbsolutePath().normalize();
    }

    /** Whether the console could have written that file. */
    public boolean isInState(Path file) {
        return file.toAbsolutePath().normalize().startsWith(state);
    }

    public void copy(Path source, Path target) throws IOException {
        try (InputStream in = open(source)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new IOException(source + " is larger than 16 MiB");
            }
            write(target, content);
        }
    }

    /**
     * Copies what a reader of the cluster needs: its addresses, whom to trust, and one login.
     *
     * @param environment may name a user and a password file
     * @throws Failure if the folder has no login that the console may get
     */
    public void copyCluster(ClusterConfig config, ClusterFolder from, Map<String, String> environment, ClusterFolder to)
            throws IOException {
        write(to.clusterYaml(), ConfigFile.text(config).getBytes(StandardCharsets.UTF_8));
        if (!config.secure()) {
            return;
        }
        Path authority = LeastRights.authority(config, from);
        copy(authority, to.secrets().authority());
        if (Files.exists(AccessList.beside(authority))) {
            copy(AccessList.beside(authority), AccessList.beside(to.secrets().authority()));
        }
        Path login = copyLogin(config, from, environment, to);
        for (Path other : Set.of(
                LeastRights.certificate(to),
                to.secrets().passwordOf(ClusterSecrets.AUDITOR),
                to.secrets().passwordOf(ClusterSecrets.OPERATOR))) {
            if (!other.equals(login)) {
                Files.deleteIfExists(other);
            }
        }
    }

    /** Returns the copy. The administrator's certificate is never one. */
    private Path copyLogin(ClusterConfig config, ClusterFolder from, Map<String, String> environment, ClusterFolder to)
            throws IOException {
        if (LeastRights.isNamed(environment)) {
            String user = environment
                    .getOrDefault(ClusterAccess.USER_VARIABLE, ClusterSecrets.OPERATOR)
                    .toLowerCase(Locale.ROOT);
            String file = environment.get(ClusterAccess.PASSWORD_FILE_VARIABLE);
            return copyPassword(file == null ? from.secrets().passwordOf(user) : Path.of(file), user, to);
        }
        Path auditor = from.secrets().passwordOf(ClusterSecrets.AUDITOR);
        if (Files.exists(auditor)) {
            return copyPassword(auditor, ClusterSecrets.AUDITOR, to);
        }
        Optional<String> node = issuingNode(config, from);
        if (node.isPresent()) {
            Path certificate = LeastRights.certificate(to);
            Optional<String> renewed = new OwnCertificates(
                            config, node.get(), from.node(node.get()).secrets())
                    .auditorIfDue(certificate, Instant.now());
            if (renewed.isPresent()) {
                write(certificate, renewed.get().getBytes(StandardCharsets.UTF_8));
            }
            return certificate;
        }
        Path operator = from.secrets().passwordOf(ClusterSecrets.OPERATOR);
        if (Files.exists(operator)) {
            return copyPassword(operator, ClusterSecrets.OPERATOR, to);
        }
        throw Failure.badInput(auditor + " is missing, and the console needs it to read the cluster. Copy it there, "
                + "or run './holdfast security password auditor'");
    }

    private Path copyPassword(Path source, String user, ClusterFolder to) throws IOException {
        Path target = to.secrets().passwordOf(user);
        copy(source, target);
        return target;
    }

    /** The folder of a node that never ran here may be an old copy. */
    private static Optional<String> issuingNode(ClusterConfig config, ClusterFolder folder) {
        return config.nodes().stream()
                .filter(node -> Files.exists(folder.node(node).secrets().issuer()))
                .max(Comparator.comparing(node -> hasRun(folder.node(node))));
    }

    private static boolean hasRun(NodeFolder node) {
        return Files.isDirectory(node.run());
    }

    /** In its own folder, the console could replace a file by a link to a key. */
    private InputStream open(Path file) throws IOException {
        if (!isInState(file)) {
            return Files.newInputStream(file);
        }
        try (DirectoryStream<Path> folder = Files.newDirectoryStream(state)) {
            return openWithoutLinks(
                    (SecureDirectoryStream<Path>) folder,
                    state.relativize(file.toAbsolutePath().normalize()));
        } catch (IOException failed) {
            throw new IOException(file + " is missing or is a link. In " + state + ", links are not followed", failed);
        }
    }

    private static InputStream openWithoutLinks(SecureDirectoryStream<Path> folder, Path relative) throws IOException {
        if (relative.getNameCount() == 1) {
            return Channels.newInputStream(
                    folder.newByteChannel(relative, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)));
        }
        try (SecureDirectoryStream<Path> inner =
                folder.newDirectoryStream(relative.getName(0), LinkOption.NOFOLLOW_LINKS)) {
            return openWithoutLinks(inner, relative.subpath(1, relative.getNameCount()));
        }
    }

    private static void write(Path target, byte[] content) throws IOException {
        if (Files.exists(target) && Arrays.equals(Files.readAllBytes(target), content)) {
            return;
        }
        createFolder(target.toAbsolutePath().resolveSibling(""));
        AtomicFile.replaceSecret(
                target,
                content,
                draft -> Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r-----")));
    }

    private static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(folder.resolveSibling(""));
            Files.setPosixFilePermissions(Files.createDirectory(folder), PosixFilePermissions.fromString("rwxr-x---"));
        }
    }
}
