package dev.holdfast.operations.restore;

import dev.holdfast.view.Failure;
import java.util.List;
import java.util.stream.Stream;

/** A path as a person typed it, from the top of a volume or of a file system in a disk. */
public record PathInBackup(List<String> names) {

    /** Refuses {@code ..}. */
    public static PathInBackup of(String text) {
        List<String> names = Stream.of(text.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        if (names.contains("..")) {
            throw Failure.badInput("'" + shown(text) + "' holds '..'. Give the path from the top of the volume");
        }
        return new PathInBackup(names);
    }

    /** Without a leading slash; empty for the top. */
    public String text() {
        return String.join("/", names);
    }

    /** A name for a terminal: what would move the cursor or hide text is spelled out, as bash reads it in {@code $'...'}. */
    public static String shown(String name) {
        StringBuilder shown = new StringBuilder();
        name.codePoints().forEach(each -> {
            int type = Character.getType(each);
            if (type == Character.CONTROL
                    || type == Character.FORMAT
                    || type == Character.LINE_SEPARATOR
                    || type == Character.PARAGRAPH_SEPARATOR) {
                shown.append((each < 0x80 ? "\\x%02x" : "\\U%08x").formatted(each));
            } else {
                shown.append(each == '\\' ? "\\\\" : Character.toString(each));
            }
        });
        return shown.toString();
    }
}
