package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.HandOver;
import dev.holdfast.spec.binding.RecordYaml;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlFile;
import dev.holdfast.spec.yaml.YamlSection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads a guest spec from YAML; {@code docs/guest-file.md} lists every field. */
public final class GuestSpecFile {

    /** The section that names a cloud image and its user-data. It is no part of the specification. */
    public static final String CLOUD_INIT = "cloudInit";

    /** One spec must fit into one record of the log, which takes 64 KiB. */
    static final int MOST_BYTES = 48 * 1024;

    private GuestSpecFile() {
    }

    /** Reads a file; one that cannot be read is refused like one that is wrong. */
    public static GuestSpecReading read(Path file) {
        return read(file, guest -> List.of());
    }

    /**
     * The same of a file that may change a guest that is there.
     *
     * @param known the command until now of the guest of that name, which is accepted again whatever a new one must not be;
     *     asked only if that matters
     */
    public static GuestSpecReading read(Path file, Function<String, List<String>> known) {
        return read(file, known, GuestSpecFile::refuseCloudInit);
    }

    /**
     * The same of a file that may have more than the specification.
     *
     * @param others reads the other fields at the top of the file
     */
    public static GuestSpecReading read(Path file, Function<String, List<String>> known, Consumer<YamlSection> others) {
        String name = file.toString();
        try {
            return parse(name, YamlFile.text(file, MOST_BYTES, IOException::new), known, others);
        } catch (IOException unreadable) {
            return refused(name, unreadable.getMessage());
        }
    }

    /**
     * Reads text.
     *
     * @param name what the text is called in problems
     */
    public static GuestSpecReading parse(String name, String text) {
        return parse(name, text, List.of());
    }

    /**
     * Reads the changed text of a guest that is there.
     *
     * @param known its command until now, which is accepted again whatever a new one must not be
     */
    public static GuestSpecReading parse(String name, String text, List<String> known) {
        return parse(name, text, guest -> known, GuestSpecFile::refuseCloudInit);
    }

    private static void refuseCloudInit(YamlSection file) {
        if (file.names().contains(CLOUD_INIT) && !file.lacks(CLOUD_INIT)) {
            file.refuse(CLOUD_INIT, null, "is read only by './holdfast apply'. Use that command, or remove the section");
        }
    }

    private static GuestSpecReading parse(String name, String text, Function<String, List<String>> known, Consumer<YamlSection> others) {
        if (text.codePointCount(0, text.length()) > MOST_BYTES) {
            return refused(name, "is larger than the limit of " + MOST_BYTES + " bytes");
        }
        Problems problems = new Problems(name);
        Optional<GuestSpec> spec = YamlDocument.parse(text, "infra/examples/guest.yaml", problems).map(root -> {
            others.accept(root);
            return RecordYaml.read(GuestSpec.class, root);
        });
        spec.ifPresent(guest -> HandOver.in(guest.command())
                .filter(found -> !guest.command().equals(known.apply(guest.name())))
                .ifPresent(found -> problems.add("command", found.words(), found.rule())));
        return spec.isPresent() && problems.isEmpty()
                ? new GuestSpecReading.Accepted(spec.get())
                : new GuestSpecReading.Refused(problems.all());
    }

    private static GuestSpecReading refused(String name, String rule) {
        Problems problems = new Problems(name);
        problems.addAt(0, "", null, rule);
        return new GuestSpecReading.Refused(problems.all());
    }
}
