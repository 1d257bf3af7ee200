package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cluster.security.Pem;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.spec.yaml.Problem;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlFile;
import dev.holdfast.spec.yaml.YamlSection;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The fields of a target's or copy's file. No message quotes the file or its parser: any part of a broken line may be a secret. */
final class TargetYaml {

    private final Path file;
    private final YamlSection fields;

    TargetYaml(Path file, String example, List<String> known) throws BackupException {
        this.file = file;
        String spaced = text(file)
                .replaceAll("(?m)^(\\h*[\\w-]+:)\\h+", "$1 ")
                .replaceAll("(?m)^\t+", "  ")
                .replaceAll("(?m)\t+$", "");
        Problems problems = new Problems(file.toString()).withoutValues();
        this.fields = YamlDocument.parse(spaced, "infra/examples/backup/" + example, problems)
                .map(top -> top.only(known.toArray(String[]::new)))
                .orElse(null);
        for (String field : fields == null ? List.<String>of() : known) {
            if (fields.written(field).isPresent() && fields.hasMarkup(field)) {
                fields.refuse(field, null, "needs one value. Put it in single quotes");
            }
        }
        if (!problems.isEmpty()) {
            Problem first = problems.all().getFirst();
            // Even a plain name may be a part of a password.
            String field = first.field().isEmpty() || known.contains(first.field()) ? first.field() : "this";
            throw unusable(new Problem(first.file(), first.line(), field, null, first.rule()).toString());
        }
    }

    /** Without space around it, as restic reads a password. */
    Optional<String> value(String field) {
        return fields.written(field).map(String::strip);
    }

    BackupException mistake(String field, String rule) {
        int line = value(field).isPresent() ? fields.line(field) : 0;
        return unusable(new Problem(file.toString(), line, field, null, rule).toString());
    }

    /** PEM text; null if the field is missing. */
    String certificate() throws BackupException {
        String value = value("certificate").orElse(null);
        try {
            if (value == null) {
                return null;
            }
            // Without anything else that the text holds, such as a private key.
            return Pem.encode(
                    Pem.certificates(value.contains("-----BEGIN") ? value : text(file.resolveSibling(value))));
        } catch (BackupException unreadable) {
            throw mistake(
                    "certificate",
                    "names no readable PEM file. A path that does not begin with / starts at this file's folder");
        } catch (IllegalArgumentException unusable) {
            throw mistake(
                    "certificate",
                    "holds no certificate. Give the path of a PEM file, or its text from -----BEGIN CERTIFICATE");
        }
    }

    /** One line of such a file. */
    static String line(String field, String value) {
        return value.contains("\n")
                ? field + ": |\n" + value.indent(2)
                : field + ": '" + value.replace("'", "''") + "'\n";
    }

    /** The passwords in a file that need not be YAML. */
    static List<String> likelySecrets(Path file) {
        try {
            return Pattern.compile("(?im)password\\h*:\\h*['\"]?(.+?)['\"]?\\h*$|://[^:\\s]*:(.+)@")
                    .matcher(text(file))
                    .results()
                    .map(found -> Objects.requireNonNullElse(found.group(1), found.group(2)))
                    .toList();
        } catch (BackupException unreadable) {
            return List.of();
        }
    }

    /** A small text file: UTF-8, or UTF-16 with a byte order mark. */
    static String text(Path file) throws BackupException {
        return YamlFile.text(file, TargetStore.MOST_BYTES, reason -> unusable(file + " " + reason));
    }

    private static BackupException unusable(String text) {
        return new BackupException(Kind.NOT_SET_UP, text);
    }
}
