package dev.holdfast.operations.imports;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What an import comes to, before anything is copied.
 *
 * @param guest name of the guest
 * @param summary what was found, for people
 * @param fields the guest's specification, as in its file and in that order, without the nodes
 * @param parts what its data folder consists of
 * @param leftOut what does not come along, each with its name and why
 * @param notes what a person should know before or after its first start
 */
public record Draft(String guest, String summary, Map<String, Object> fields, List<Part> parts, List<String> leftOut,
                    List<String> notes) {

    public Draft {
        parts = List.copyOf(parts);
        leftOut = List.copyOf(leftOut);
        notes = List.copyOf(notes);
    }

    /** Room that its data needs. */
    public long bytes() {
        return parts.stream().mapToLong(Part::bytes).sum();
    }

    /** Names in its data folder. */
    public List<String> targets() {
        return parts.stream().map(Part::target).collect(Collectors.toList());
    }
}
