package dev.holdfast.console.edit;

import dev.holdfast.core.guest.Passwords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What is changed as a whole: one key, or a list such as the disks, whose numbers shift when an entry goes.
 *
 * @param key as {@code machine.memory} or {@code machine.disks}
 * @param entries of a list the inputs of each entry, and last those of a new one; else the one input
 */
public record Setting(String key, boolean isList, List<List<Input>> entries) {

    /** So that nobody can try passwords against a page. */
    private static final String SALT = UUID.randomUUID().toString();

    public List<Input> inputs() {
        return entries.stream().flatMap(List::stream).toList();
    }

    /** The name of the hidden input that carries {@link #seen}. */
    public String seenName() {
        return "seen." + key;
    }

    /** A digest of the texts that are shown, then one of the values that they hide. */
    public String seen() {
        List<String> hidden = inputs().stream()
                .filter(input -> input.key().isSecret() && input.text().contains(Passwords.MASK))
                .map(input -> SALT + input.value())
                .toList();
        return digest(inputs().stream().map(Input::text).toList()) + (hidden.isEmpty() ? "" : digest(hidden));
    }

    /** The name of the box that removes that entry. */
    public String removalName(int entry) {
        return "remove." + key + "." + entry;
    }

    /** Whether the person changed what the form showed, which may have been other values and entries than these. */
    boolean isEditedIn(Map<String, String> form) {
        List<String> typed = new ArrayList<>();
        for (int entry = 0;
                isList ? form.containsKey(nameIn(entry, entries.getFirst().getFirst())) : entry == 0;
                entry++) {
            if (form.containsKey(removalName(entry))) {
                return true;
            }
            for (Input input : entries.getFirst()) {
                typed.add(form.getOrDefault(nameIn(entry, input), ""));
            }
        }
        return form.containsKey(seenName()) && !form.get(seenName()).startsWith(digest(typed));
    }

    /** Whether it has changed since the form was shown. */
    boolean isNewerThan(Map<String, String> form) {
        return !seen().equals(form.get(seenName()));
    }

    private String nameIn(int entry, Input ofFirstEntry) {
        return isList ? key + "." + entry + ofFirstEntry.name().substring((key + ".0").length()) : key;
    }

    /** Browsers send line ends as CRLF. */
    static String plain(String text) {
        return text.replace("\r\n", "\n").strip();
    }

    private static String digest(List<String> texts) {
        String all = texts.stream().map(Setting::plain).collect(Collectors.joining("\0"));
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
