package dev.holdfast.operations.support;

import dev.holdfast.core.text.PlainText;
import dev.holdfast.view.output.Size;
import java.util.ArrayList;
import java.util.List;

/** What a bundle holds and what it lacks. */
public final class BundleContents {

    public static final String FILE = "contents.txt";

    /** A part that could not be collected. */
    public record Missing(String part, String why) {}

    private final Secrets secrets;
    private final List<String> notes = new ArrayList<>();
    private final List<String> files = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();

    public BundleContents(Secrets secrets) {
        this.secrets = secrets;
    }

    public void note(String sentence) {
        notes.add(sentence);
    }

    void included(String name, long bytes, String about) {
        files.add("%-32s %8s  %s".formatted(name, Size.of(bytes), about));
    }

    public void missing(String part, String why) {
        missing.add(new Missing(part, why));
    }

    /** With masked reasons: an error may quote a secret. */
    public List<Missing> missing() {
        return missing.stream()
                .map(each -> new Missing(
                        each.part(), PlainText.line(secrets.masked(each.why()).replace('\n', ' '))))
                .toList();
    }

    public String text() {
        StringBuilder text = new StringBuilder("Holdfast support bundle\n\n");
        notes.forEach(note -> text.append(note).append('\n'));
        text.append("\nMissing:\n").append(missing.isEmpty() ? "  nothing\n" : "");
        missing()
                .forEach(each -> text.append("  ")
                        .append(each.part())
                        .append(": ")
                        .append(each.why())
                        .append('\n'));
        text.append("\nIncluded:\n");
        files.forEach(file -> text.append("  ").append(file).append('\n'));
        return text.toString();
    }
}
