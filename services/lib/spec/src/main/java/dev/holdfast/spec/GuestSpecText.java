package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.binding.RecordYaml;
import dev.holdfast.spec.yaml.YamlText;
import java.util.Map;

/** A guest's specification as the file that would describe it. */
public final class GuestSpecText {

    private GuestSpecText() {}

    /** The whole file; {@link GuestSpecFile} reads the same specification from it. */
    public static String yaml(GuestSpec spec) {
        return yaml(fields(spec));
    }

    /** A file with these fields. */
    public static String yaml(Map<String, Object> fields) {
        return YamlText.of(fields);
    }

    /** The fields as they are written in a file, in the order of the commented example. */
    public static Map<String, Object> fields(GuestSpec spec) {
        return RecordYaml.write(spec);
    }
}
