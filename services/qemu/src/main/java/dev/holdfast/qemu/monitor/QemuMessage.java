package dev.holdfast.qemu.monitor;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line that QEMU or its agent wrote: a JSON object. Only names and simple values are read, which is all that is needed of
 * them; a quotation mark inside a text is escaped, so no text can pass for a name.
 */
public record QemuMessage(String line) {

    private static final String TEXT = "\"%s\"\\s*:\\s*\"((?:[^\"\\\\]|\\\\.)*)\"";
    private static final String NUMBER = "\"%s\"\\s*:\\s*([0-9]{1,18})\\b";
    /** An object. A job that failed has a text of that name. */
    private static final Pattern REFUSAL = Pattern.compile("\"error\"\\s*:\\s*\\{");
    /** Possessive: a long answer must not be gone through again and again. */
    private static final Pattern INNERMOST = Pattern.compile("\\{(?:[^{}\"]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+}");

    /** What happened, {@code SHUTDOWN}; empty if this is an answer. */
    public Optional<String> event() {
        return text("event");
    }

    /** Why a command failed; empty if it did not. */
    public Optional<String> error() {
        return REFUSAL.matcher(line).find() ? Optional.of(text("desc").orElse(line)) : Optional.empty();
    }

    public boolean isAnswer() {
        return line.contains("\"return\"") || line.contains("\"error\"");
    }

    /** The text of that name, wherever it stands. */
    public Optional<String> text(String name) {
        Matcher found = Pattern.compile(TEXT.formatted(Pattern.quote(name))).matcher(line);
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    /** The number of that name, wherever it stands. */
    public OptionalLong number(String name) {
        Matcher found = Pattern.compile(NUMBER.formatted(Pattern.quote(name))).matcher(line);
        return found.find() ? OptionalLong.of(Long.parseLong(found.group(1))) : OptionalLong.empty();
    }

    /** The objects in it that have no objects in them: the members of most lists. */
    public List<QemuMessage> innermost() {
        return INNERMOST.matcher(line).results().map(MatchResult::group).map(QemuMessage::new).toList();
    }
}
