package dev.holdfast.console.edit;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.operations.guest.FixedHardware;
import dev.holdfast.operations.guest.SpecEdit;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.spec.binding.RecordYaml;
import dev.holdfast.spec.yaml.Problem;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a person has sent, held against the guest as it is now. Only what the person changed counts, so a change of another
 * key by somebody else stays. If both changed the same one, the person is asked again.
 */
public final class FilledForm {

    private static final String BACKUP = "backup";

    private final GuestSpec present;
    private final Map<String, String> sent;
    private final List<Setting> settings;
    private final Set<String> edited = new HashSet<>();
    private final Map<String, String> typed = new HashMap<>();
    private final Map<String, Object> changes = new LinkedHashMap<>();
    private final Map<String, String> errors = new LinkedHashMap<>();
    /** From the names of entries in the changed lists to their names in the form. */
    private final Map<String, String> entryNames = new HashMap<>();

    /** @param sent empty for a form that is only opened */
    public FilledForm(GuestSpec present, Map<String, String> sent) {
        this.present = present;
        this.sent = sent;
        this.settings = GuestSettings.of(present);
        settings.stream().filter(setting -> setting.isEditedIn(sent)).forEach(this::take);
        dropWhatNoLongerBelongs();
        if (errors.isEmpty() && !changes.isEmpty()) {
            check(present);
        }
    }

    /**
     * The new values by key; null takes a key out.
     *
     * @throws Failure if the form has errors
     */
    public Map<String, Object> changes() {
        if (!errors.isEmpty()) {
            throw Failure.badInput("Nothing was changed.\n" + String.join("\n", errors.values()));
        }
        return changes;
    }

    /** Sentences that name their key, by the name of the input or list; by the empty name if there is none. */
    public Map<String, String> errors() {
        return errors;
    }

    /** What the input holds when the form is shown again. */
    public String text(Input input) {
        return typed.getOrDefault(input.name(), input.text());
    }

    public boolean removes(Setting list, int entry) {
        return typed.containsKey(list.removalName(entry));
    }

    /** Whether the person has something to see there. */
    public boolean needsAttention(Setting setting) {
        return edited.contains(setting.key())
                || errors.containsKey(setting.key())
                || setting.inputs().stream().anyMatch(input -> errors.containsKey(input.name()));
    }

    public Layout layout() {
        return Layout.of(settings);
    }

    private void take(Setting setting) {
        edited.add(setting.key());
        if (!setting.isList()) {
            takeValue(setting, setting.inputs().getFirst());
        } else if (setting.isNewerThan(sent)) {
            errors.put(
                    setting.key(),
                    setting.key() + " was changed by somebody else. The form shows it as it is now: "
                            + "make your change again.");
        } else {
            takeEntries(setting);
        }
    }

    private void takeValue(Setting setting, Input input) {
        Object value = read(input);
        if (setting.isNewerThan(sent) && (input.key().isSecret() || !text(input).equals(input.text()))) {
            errors.put(
                    input.name(),
                    "%s was changed by somebody else, and is %s now. Save again to replace that."
                            .formatted(input.name(), input.text().isEmpty() ? "empty" : "'" + input.text() + "'"));
        }
        changes.put(input.name(), value);
    }

    private void takeEntries(Setting list) {
        List<Map<String, Object>> entries = new ArrayList<>();
        for (int number = 0; number < list.entries().size(); number++) {
            String name = list.key() + "." + number;
            Map<String, Object> entry = new LinkedHashMap<>();
            for (Input input : list.entries().get(number)) {
                entry.put(input.name().substring(name.length() + 1), read(input));
            }
            entry.values().removeIf(Objects::isNull);
            if (sent.containsKey(list.removalName(number))) {
                typed.put(list.removalName(number), "");
            } else if (!entry.isEmpty() || number < list.entries().size() - 1) {
                if (list.key().equals("machine.network")
                        && entries.size() < number
                        && number < list.entries().size() - 1) {
                    // A card's default address follows from its place, and this one moves up.
                    entry.putIfAbsent("mac", FixedHardware.defaultMac(present, number));
                }
                entryNames.put(list.key() + "[" + entries.size() + "]", name);
                entries.add(entry);
            }
        }
        changes.put(list.key(), entries);
    }

    private Object read(Input input) {
        String text = Setting.plain(sent.getOrDefault(input.name(), input.text()));
        typed.put(input.name(), text);
        try {
            return text.equals(input.text()) ? input.value() : input.read(text);
        } catch (Failure unreadable) {
            errors.put(input.name(), input.name() + " " + unreadable.getMessage() + ".");
            return input.value();
        }
    }

    /** The keys of a probe of another kind, and the schedule of a backup without a target. */
    private void dropWhatNoLongerBelongs() {
        for (Input input : inputs().filter(each -> each.value() != null).toList()) {
            String kind = input.name().replaceFirst("[^.]*$", RecordYaml.KIND);
            if (changes.get(kind) instanceof String chosen && !input.fits(chosen)) {
                changes.putIfAbsent(input.name(), null);
            }
        }
        if (changes.containsKey(BACKUP + ".to") && changes.get(BACKUP + ".to") == null) {
            changes.keySet().removeIf(key -> key.startsWith(BACKUP + "."));
            changes.put(BACKUP, null);
        }
    }

    private void check(GuestSpec present) {
        SpecEdit edit = new SpecEdit(present);
        try {
            changes.forEach(edit::put);
            if (edit.reading() instanceof GuestSpecReading.Refused refused) {
                refused.problems().forEach(this::refuse);
            } else {
                edit.done();
            }
        } catch (Failure refused) {
            errors.put(placeOf(refused.getMessage().split(" ")[0]), refused.getMessage() + ".");
        }
    }

    private void refuse(Problem problem) {
        String field = Pattern.compile("^[^\\[]*\\[\\d+]")
                .matcher(problem.field())
                .replaceFirst(entry -> Matcher.quoteReplacement(entryNames.getOrDefault(entry.group(), entry.group())));
        String place = placeOf(field);
        boolean mayQuote = problem.value() != null
                && inputs().anyMatch(input ->
                        input.name().equals(place) && !input.key().isSecret());
        String sentence = (field.isEmpty() ? "The specification" : field)
                + (mayQuote ? " '" + problem.value() + "' " : " ")
                + problem.rule() + ".";
        errors.merge(place, sentence, (one, other) -> one + " " + other);
    }

    /** The input, or else the list, that the field is or lies in; empty for none. */
    private String placeOf(String field) {
        return Stream.concat(inputs().map(Input::name), settings.stream().map(Setting::key))
                .filter(name -> (field + ".").replace('[', '.').startsWith(name + "."))
                .findFirst()
                .orElse("");
    }

    private Stream<Input> inputs() {
        return settings.stream().flatMap(setting -> setting.inputs().stream());
    }
}
