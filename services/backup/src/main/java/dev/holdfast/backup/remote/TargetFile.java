package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file that names a target. Its fields are explained in infra/examples/backup/vault.yaml. */
public final class TargetFile {

    private static final List<String> FIELDS = List.of("name", "address", "password", "certificate", "uploadLimit");
    private static final String ENDING = ".yaml";
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?");
    private static final String NAME_RULE = "must be at most 40 letters, digits and hyphens, for example vault";
    private static final long LEAST_UPLOAD_LIMIT = 16 * 1024;

    private TargetFile() {}

    /** Reads a file as a person wrote it. Without the field {@code name}, the target is named after the file. */
    public static Target read(Path file) throws BackupException {
        return read(file, null);
    }

    /** The same under another name, unless that is null. */
    public static Target read(Path file, String name) throws BackupException {
        TargetYaml yaml = new TargetYaml(file, "vault.yaml", FIELDS);
        String address = yaml.value("address")
                .orElseThrow(() -> yaml.mistake("address", "is missing. Say where the backups go"));
        try {
            TargetAddress.of(address);
        } catch (IllegalArgumentException malformed) {
            throw yaml.mistake("address", malformed.getMessage());
        }
        String password = yaml.value("password")
                .orElseThrow(() -> yaml.mistake("password", "is missing. It encrypts the backups: choose a long one"));
        for (String field : List.of("address", "password")) {
            if (yaml.value(field).orElseThrow().chars().anyMatch(Character::isISOControl)) {
                throw yaml.mistake(field, "must be one line, without tabs");
            }
        }
        return new Target(name(file, yaml, name), address, password, yaml.certificate(), uploadLimit(yaml));
    }

    /** The target of that name, as it is installed on the node. */
    public static Target ofNode(NodeFolder node, String name) throws BackupException {
        if (!NAME.matcher(name).matches() || Files.notExists(path(node, name))) {
            throw new BackupException(
                    Kind.NOT_SET_UP,
                    "Target " + name + " is not set up on node " + node.root().getFileName()
                            + ". Run there: holdfast backup target set FILE --name " + name);
        }
        return read(path(node, name), name);
    }

    /** Names of the targets that are installed on the node. */
    public static List<String> namesOn(NodeFolder node) {
        return Stream.ofNullable(folder(node).toFile().list())
                .flatMap(Arrays::stream)
                .filter(file -> file.endsWith(ENDING))
                .map(file -> file.substring(0, file.length() - ENDING.length()))
                .filter(NAME.asMatchPredicate())
                .sorted()
                .toList();
    }

    /** The secrets of the targets that are installed on the node. Of a file with a mistake, each value that may be one. */
    public static List<String> secretsOn(NodeFolder node) {
        List<String> secrets = new ArrayList<>();
        for (String name : namesOn(node)) {
            try {
                secrets.addAll(ofNode(node, name).secrets());
            } catch (BackupException mistake) {
                secrets.addAll(TargetYaml.likelySecrets(path(node, name)));
            }
        }
        return secrets;
    }

    public static Path path(NodeFolder node, String name) {
        return folder(node).resolve(name + ENDING);
    }

    /** Writes the target's file on the node, with mode 600. */
    public static void install(NodeFolder node, Target target) throws IOException {
        FileTree.createPrivate(folder(node).getParent());
        FileTree.createPrivate(folder(node));
        AtomicFile.replaceSecret(path(node, target.name()), text(target));
    }

    /** A file that needs no other: the certificate is in it. */
    public static String text(Target target) {
        return "# Keep a copy of this file outside the cluster. It is all that a restore needs.\n"
                + TargetYaml.line("name", target.name())
                + TargetYaml.line("address", target.address())
                + TargetYaml.line("password", target.password())
                + (target.uploadLimit() == 0
                        ? ""
                        : TargetYaml.line("uploadLimit", ByteSizeText.of(target.uploadLimit())))
                + (target.certificate() == null ? "" : TargetYaml.line("certificate", target.certificate()));
    }

    /** Not in the node's folder of keys, which is replaced as a whole when a cluster gets access control. */
    private static Path folder(NodeFolder node) {
        return node.root().resolve("backup").resolve("targets");
    }

    private static String name(Path file, TargetYaml yaml, String given) throws BackupException {
        Optional<String> chosen =
                Optional.ofNullable(given).or(() -> yaml.value("name")).map(name -> name.toLowerCase(Locale.ROOT));
        if (chosen.isPresent() && !NAME.matcher(chosen.get()).matches()) {
            throw given == null
                    ? yaml.mistake("name", NAME_RULE)
                    : new BackupException(Kind.NOT_SET_UP, "The target's name '" + given + "' " + NAME_RULE);
        }
        String ofFile = file.getFileName()
                .toString()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("\\..*", "")
                .replaceAll("[^a-z0-9]+", "-");
        return chosen.orElse(NAME.matcher(ofFile).matches() ? ofFile : "backup");
    }

    private static long uploadLimit(TargetYaml yaml) throws BackupException {
        String value = yaml.value("uploadLimit").orElse("0");
        return ByteSizeText.parse(value.replaceFirst("(?i)^none$", "0").replaceFirst("(?i)/s$", ""))
                .filter(limit -> limit == 0 || limit >= LEAST_UPLOAD_LIMIT)
                .orElseThrow(() -> yaml.mistake(
                        "uploadLimit", "must be a size a second of at least 16KiB, for example 20MiB, or none"));
    }
}
