package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** The fields of a target's file. No message quotes the file or its parser, because any part of a broken line may be a secret. */
final class TargetYaml {

    private static final List<String> FIELDS = List.of("name", "address", "password", "certificate", "uploadLimit");
    private static final String QUOTES =
            "Write one 'field: value' a line, and put a value with special characters in single quotes";

    private final Path file;
    private final Map<String, ScalarNode> fields = new HashMap<>();

    TargetYaml(Path file) throws BackupException {
        this.file = file;
        if (!(parsed(text(file)) instanceof MappingNode mapping)) {
            throw mistake(
                    0,
                    "has no fields. It needs 'address: ...' and 'password: ...', as in infra/examples/backup/vault.yaml");
        }
        for (NodeTuple entry : mapping.getValue()) {
            take(entry);
        }
    }

    /** Without space around it, as restic reads a password. */
    Optional<String> value(String field) {
        return Optional.ofNullable(fields.get(field))
                .map(value -> value.getValue().strip());
    }

    BackupException mistake(String field, String rule) {
        return mistake(fields.containsKey(field) ? line(fields.get(field).getStartMark()) : 0, field + " " + rule);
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
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(TargetStore.MOST_BYTES + 1);
            if (bytes.length > TargetStore.MOST_BYTES) {
                throw unusable(file + " is larger than the limit of " + TargetStore.MOST_BYTES + " bytes");
            }
            try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
                return reader.readAllAsString();
            }
        } catch (NoSuchFileException missing) {
            throw unusable(file + " does not exist");
        } catch (AccessDeniedException denied) {
            throw unusable(file + " cannot be read by user " + System.getProperty("user.name") + ". Check its owner");
        } catch (CharacterCodingException foreign) {
            throw unusable(file + " is not text. Save it as UTF-8");
        } catch (IOException unreadable) {
            throw unusable(file + (Files.isDirectory(file) ? " is a folder. Name a file" : " cannot be read"));
        }
    }

    private Node parsed(String text) throws BackupException {
        String spaced = text.replaceAll("(?m)^(\\h*[\\w-]+:)\\h+", "$1 ")
                .replaceAll("(?m)^\t+", "  ")
                .replaceAll("(?m)\t+$", "");
        try {
            return new Compose(LoadSettings.builder().build())
                    .composeString(spaced)
                    .orElse(null);
        } catch (MarkedYamlEngineException broken) {
            throw mistake(line(broken.getProblemMark()), "is not YAML. " + QUOTES);
        } catch (YamlEngineException | StackOverflowError broken) {
            throw mistake(0, "is not YAML. Save it as UTF-8. " + QUOTES);
        }
    }

    private void take(NodeTuple entry) throws BackupException {
        int line = line(entry.getKeyNode().getStartMark());
        String written = entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
        String field = FIELDS.stream()
                .filter(written.replaceAll("[-_ ]", "")::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> mistake(line, "has an unknown field. Known fields: " + String.join(", ", FIELDS)));
        if (!(entry.getValueNode() instanceof ScalarNode value)
                || value.getValue().isBlank()
                || isMarkup(value)) {
            throw mistake(line, field + " needs one value. " + QUOTES);
        }
        if (fields.put(field, value) != null) {
            throw mistake(line, field + " is given twice. Keep one of them");
        }
    }

    /** YAML takes a first word that begins with & or ! for an anchor or a tag, and the value would lose it. */
    private static boolean isMarkup(ScalarNode value) {
        return value.getAnchor().isPresent() || value.getTag().getValue().startsWith("!");
    }

    private BackupException mistake(int line, String text) {
        return unusable(file + (line > 0 ? ":" + line : "") + ": " + text);
    }

    private static BackupException unusable(String text) {
        return new BackupException(Kind.NOT_SET_UP, text);
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(-1) + 1;
    }
}
