package dev.holdfast.core.promise;

import dev.holdfast.core.sorted.Sorted;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a guard says in a heartbeat of its node.
 *
 * @param heard the guards that have asked it, by node. A node that is missing is released
 * @param covered whether enough voters promise that its own guests would outlive the log
 * @param paths to each other voter
 * @param contact null while the others know it
 * @param crashes how many processes of its node have crashed lately; see {@link CrashCount}
 */
public record GuardReport(
        Map<String, HeardGuard> heard,
        boolean covered,
        Map<String, PeerPaths> paths,
        GuardContact contact,
        int crashes) {
    public GuardReport {
        heard = Sorted.map(heard);
        paths = Sorted.map(paths);
    }

    /** As the guard itself gives it. */
    public GuardReport(
            Map<String, HeardGuard> heard, boolean covered, Map<String, PeerPaths> paths, GuardContact contact) {
        this(heard, covered, paths, contact, 0);
    }

    /**
     * This report with what the heartbeat service adds.
     *
     * @param silent by node, the epochs of its guests that have stopped answering probes from here
     */
    public GuardReport with(Map<String, List<Long>> silent, int crashed) {
        Map<String, HeardGuard> probed = new TreeMap<>(heard);
        silent.forEach((node, epochs) -> {
            HeardGuard guard = probed.getOrDefault(node, HeardGuard.NEVER);
            probed.put(node, guard.withGuests(guard.serving(), epochs));
        });
        return new GuardReport(probed, covered, paths, contact, crashed);
    }

    /** Whether it withholds its word for a fence of that node. */
    public boolean promises(String node) {
        return heard.containsKey(node) && heard.get(node).promised();
    }

    public GuardReport withoutContact() {
        return contact == null ? this : new GuardReport(heard, covered, paths, null, crashes);
    }

    /** This report, with each promise of the other one added. */
    public GuardReport withPromisesOf(GuardReport other) {
        Map<String, HeardGuard> both = new TreeMap<>(heard);
        other.heard.forEach((node, guard) -> both.merge(node, guard, (own, _) -> guard.promised() ? guard : own));
        return new GuardReport(both, covered, paths, null, crashes);
    }
}
