package dev.holdfast.guard.supervisor;

import dev.holdfast.host.process.MarkerSearch;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a process of the node left behind when it ended: everything below the supervisor that belongs to nobody any
 * more. Killed look by look until two looks in a row find nothing.
 */
final class Orphans {

    private static final int PROOF_LOOKS = 2;
    private static final Duration SEARCH_AT_MOST = Duration.ofSeconds(1);

    private final int supervisorPid = (int) ProcessHandle.current().pid();
    private final MarkerSearch markers;
    private int cleanLooks;
    private int killed;

    Orphans(String machine) {
        this.markers = new MarkerSearch(machine);
    }

    boolean areGone() {
        return cleanLooks >= PROOF_LOOKS;
    }

    int killed() {
        return killed;
    }

    /** Kills what the death of the guard leaves: all but {@code node}; even the node's helpers, for it has lapsed. */
    void killAllBut(ProcessIdentity node) {
        kill(ProcessTable.read(), node == null ? Set.of() : Set.of(node.pid()), true);
    }

    /** Kills what the death of the node's process leaves: all but these processes, and what they answer for. */
    void killAllButThoseOf(List<ProcessIdentity> survivors) {
        ProcessTable table = ProcessTable.read();
        Set<Integer> spared = new HashSet<>();
        for (ProcessIdentity survivor : survivors) {
            spared.add(survivor.pid());
            table.descendantsOf(survivor.pid()).forEach(entry -> spared.add(entry.pid()));
        }
        kill(table, spared, false);
    }

    private void kill(ProcessTable table, Set<Integer> spared, boolean strays) {
        boolean found = false;
        for (ProcessEntry entry : table.descendantsOf(supervisorPid)) {
            found |= !spared.contains(entry.pid()) && kill(entry);
        }
        if (strays) {
            List<ProcessEntry> others = table.all().stream().filter(entry -> mayBeStray(entry, spared)).toList();
            MarkerSearch.Found marked = markers.search(others, SEARCH_AT_MOST);
            for (ProcessEntry entry : others) {
                found |= marked.guests().containsKey(entry.identity()) && kill(entry);
            }
            found |= !marked.complete();
        }
        cleanLooks = found ? 0 : cleanLooks + 1;
    }

    /** A guest of this machine that an earlier supervisor could not kill because it was killed itself. */
    private boolean mayBeStray(ProcessEntry entry, Set<Integer> spared) {
        return entry.isAlive() && entry.pid() != supervisorPid && !spared.contains(entry.pid());
    }

    private boolean kill(ProcessEntry entry) {
        if (!entry.isAlive()) {
            return false;
        }
        killed += entry.identity().kill() ? 1 : 0;
        return true;
    }
}
