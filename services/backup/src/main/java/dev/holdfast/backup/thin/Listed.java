package dev.holdfast.backup.thin;

import dev.holdfast.backup.archive.Tags;
import dev.holdfast.backup.restic.ResticSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * What restic lists of a repository: the snapshots that it can read, and which of them hold the zvols of a backup. Tags can be forged,
 * so a zvol goes only when every snapshot that names it goes.
 */
final class Listed {

    static final Listed NOT_ASKED = new Listed(List.of(), Set.of());

    private final NavigableMap<String, ResticSnapshot> readable = new TreeMap<>();
    private final Map<String, Set<String>> neededBy = new HashMap<>();
    private final Set<String> known;

    /** Known are the ids of the backups that the log knows. */
    Listed(List<ResticSnapshot> snapshots, Set<String> known) {
        this.known = known;
        snapshots.forEach(each -> readable.put(each.id(), each));
        for (ResticSnapshot backup : snapshots) {
            for (String digits : Tags.needs(backup)) {
                // No hex digit sorts after g.
                readable.subMap(digits, digits + "g").values().stream()
                        .filter(zvol -> !Tags.isBackup(zvol) && !known.contains(zvol.id()))
                        .forEach(zvol -> neededBy.computeIfAbsent(zvol.id(), _ -> new HashSet<>())
                                .add(backup.id()));
            }
        }
    }

    boolean isReadable(String id) {
        return readable.containsKey(id);
    }

    /** Whether it is a zvol of a backup that the log knows. */
    boolean isZvol(String id) {
        return neededBy.getOrDefault(id, Set.of()).stream().anyMatch(known::contains);
    }

    /** The zvols that nothing needs once these snapshots are gone. */
    List<String> zvolsOnlyOf(Set<String> going) {
        return neededBy.keySet().stream()
                .filter(id -> isZvol(id) && going.containsAll(neededBy.get(id)))
                .sorted()
                .toList();
    }
}
