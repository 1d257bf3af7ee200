package dev.holdfast.spec.binding;

import java.lang.reflect.RecordComponent;

/**
 * A component of a record, as the guest's file has it.
 *
 * @param key its name in the file; empty for a record whose fields stand among those of the record around it
 * @param otherwise its default, from the record's builder
 * @param isAlwaysWritten false if it is left out while it has its default
 */
public record Field(RecordComponent component, String key, Form form, Object otherwise, boolean isAlwaysWritten) {

    /** The component's name. */
    public String name() {
        return component.getName();
    }

    /** Its key below the section of that path. */
    public String pathIn(String section) {
        return section.isEmpty() || key.isEmpty() ? section + key : section + "." + key;
    }
}
