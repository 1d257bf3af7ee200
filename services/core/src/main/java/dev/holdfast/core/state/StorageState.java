package dev.holdfast.core.state;

import dev.holdfast.core.sorted.Sorted;
import java.util.List;
import java.util.Map;

/**
 * Which data belongs to which name, and what is being renamed or deleted.
 *
 * @param aliases oldest first
 * @param renames per guest that is being renamed its new name
 * @param deletions what nodes have yet to delete
 */
public record StorageState(List<Alias> aliases, Map<String, String> renames, List<Deletion> deletions) {

    public static final StorageState NONE = new StorageState(List.of(), Map.of(), List.of());

    public StorageState {
        aliases = List.copyOf(aliases);
        renames = Sorted.map(renames);
        deletions = List.copyOf(deletions);
    }

    public Aliases names() {
        return new Aliases(aliases);
    }

    /** The nodes that have yet to delete the data with that storage name. */
    public List<String> deleting(String storageName) {
        return deletions.stream()
                .filter(deletion -> deletion.storedAs().equals(storageName))
                .map(Deletion::node)
                .toList();
    }
}
