package dev.holdfast.guard.server;

import dev.holdfast.host.process.MarkerSearch;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which process belongs to which guest. Every process below the guard is some guest's. A child of the guard that is
 * no guest's main process is an orphan that the guard adopted; whose it is, is told by an earlier look at it, by its
 * session, by its environment. One that has shed all of these may be anybody's, so it counts as a possible member of
 * every guest: no guest is called dead while such a process lives. The same holds for one whose environment cannot be read
 * yet, but that is not killed with another guest: its own may be well.
 */
final class Membership {

    /** The guard's thread waits so long once when a process hangs. */
    private static final Duration SEARCH_AT_MOST = Duration.ofMillis(200);

    private final int guardPid;
    private final MarkerSearch markers;
    private Map<ProcessIdentity, String> known = Map.of();

    Membership(int guardPid, MarkerSearch markers) {
        this.guardPid = guardPid;
        this.markers = markers;
    }

    /**
     * Sorts the processes below the guard.
     *
     * @param mains each guest's main process, alive or not, and the guest
     */
    Scan sort(ProcessTable table, Map<ProcessIdentity, String> mains) {
        Map<String, List<ProcessEntry>> owned = new HashMap<>();
        List<ProcessEntry> strangers = new ArrayList<>();
        for (ProcessEntry child : table.childrenOf(guardPid)) {
            String owner = ownerOf(child, mains);
            if (owner == null) {
                strangers.add(child);
            } else {
                addWithDescendants(child, table, owned.computeIfAbsent(owner, any -> new ArrayList<>()));
            }
        }
        List<ProcessEntry> unattributed = new ArrayList<>();
        List<ProcessEntry> unread = new ArrayList<>();
        if (!strangers.isEmpty()) {
            MarkerSearch.Found marked = markers.search(strangers, SEARCH_AT_MOST);
            for (ProcessEntry stranger : strangers) {
                String owner = marked.guests().get(stranger.identity());
                List<ProcessEntry> unowned = marked.unread().contains(stranger.identity()) ? unread : unattributed;
                addWithDescendants(
                        stranger, table, owner == null ? unowned : owned.computeIfAbsent(owner, any -> new ArrayList<>()));
            }
        }
        Map<ProcessIdentity, String> owners = new HashMap<>();
        owned.forEach((owner, members) -> members.forEach(entry -> owners.put(entry.identity(), owner)));
        known = owners;
        return new Scan(owned, unattributed, unread);
    }

    private static void addWithDescendants(ProcessEntry process, ProcessTable table, List<ProcessEntry> members) {
        members.add(process);
        members.addAll(table.descendantsOf(process.pid()));
    }

    private String ownerOf(ProcessEntry child, Map<ProcessIdentity, String> mains) {
        String owner = mains.getOrDefault(child.identity(), known.get(child.identity()));
        return owner != null ? owner : leaderOf(child.session(), mains);
    }

    /** A session keeps the pid of its leader, and nobody else is given it, as long as the session has a member. */
    private static String leaderOf(int session, Map<ProcessIdentity, String> mains) {
        for (Map.Entry<ProcessIdentity, String> main : mains.entrySet()) {
            if (main.getKey().pid() == session) {
                return main.getValue();
            }
        }
        return null;
    }

    /**
     * Processes by guest at one moment.
     *
     * @param owned members, parents before children
     * @param unattributed may be anybody's
     * @param unread somebody's, but it is not known yet whose
     */
    record Scan(Map<String, List<ProcessEntry>> owned, List<ProcessEntry> unattributed, List<ProcessEntry> unread) {

        /** Whether a guest may have members that are not known for its own yet. */
        boolean isUncertain() {
            return unread.stream().anyMatch(ProcessEntry::isAlive);
        }

        /** Processes that are the guest's or may be, without those that have ended. */
        List<ProcessEntry> possibleMembersOf(String guest) {
            List<ProcessEntry> members = new ArrayList<>(owned.getOrDefault(guest, List.of()));
            members.addAll(unattributed);
            members.removeIf(entry -> !entry.isAlive());
            return members;
        }
    }
}
