package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.binding.RecordYaml;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** A guest's specification as the file that would describe it. */
public final class GuestSpecText {

    private GuestSpecText() {}

    /** The whole file; {@link GuestSpecFile} reads the same specification from it. */
    public static String yaml(GuestSpec spec) {
        return yaml(fields(spec));
    }

    /** A file with these fields. */
    public static String yaml(Map<String, Object> fields) {
        return new Dump(DumpSettings.builder()
                        .setDefaultFlowStyle(FlowStyle.BLOCK)
                        .build())
                .dumpToString(fields);
    }

    /** The fields as they are written in a file, in the order of the commented example. */
    public static Map<String, Object> fields(GuestSpec spec) {
        return RecordYaml.write(spec);
    }
}
