package dev.holdfast.spec.yaml;

import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/** Maps and lists as YAML, and back. A file with known fields is read by {@link YamlSection}. */
public final class YamlText {

    /** Each may double the text that is written from it, and a node's process may be the one that writes it. */
    private static final int MOST_ALIASES = 8;

    private YamlText() {}

    /** With one value a line. */
    public static String of(Map<String, Object> fields) {
        return dump(fields, FlowStyle.BLOCK);
    }

    /** With the innermost lists and maps on one line. */
    public static String compact(Map<String, Object> fields) {
        return dump(fields, FlowStyle.AUTO);
    }

    /** Maps, lists and texts, so that 15.10 stays as it is typed; throws IllegalArgumentException if it is no YAML. */
    public static Object texts(String text) {
        return load(
                text,
                LoadSettings.builder()
                        .setSchema(new FailsafeSchema())
                        .setMaxAliasesForCollections(MOST_ALIASES)
                        .build());
    }

    /** The same with numbers, flags and null, as in JSON. */
    public static Object values(String text) {
        return load(text, LoadSettings.builder().build());
    }

    private static Object load(String text, LoadSettings settings) {
        try {
            return new Load(settings).loadFromString(text);
        } catch (YamlEngineException malformed) {
            throw new IllegalArgumentException(
                    malformed.getMessage().lines().findFirst().orElse("not YAML"), malformed);
        }
    }

    private static String dump(Map<String, Object> fields, FlowStyle style) {
        // Empty lists are one object in Java. As aliases, an edit of the first would change them all.
        DumpSettings settings = DumpSettings.builder()
                .setDefaultFlowStyle(style)
                .setDereferenceAliases(true)
                .build();
        return new Dump(settings).dumpToString(fields);
    }
}
