package dev.holdfast.guard.supervisor;

import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Kills a guard and all that it guards, look by look until two in a row find nothing. A guard that waits for a disk does not end
 * before that answers, so nobody is told of its death; and what a guest forks during a look is missing from it.
 */
final class GuardKill {

    private static final int PROOF_LOOKS = 2;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    /** What waits for a disk itself may take hours to end. */
    private static final int LONGEST_PAUSE_FACTOR = 25;
    private static final ProcessIdentity NOBODY = new ProcessIdentity(Integer.MAX_VALUE, 0);

    private final int supervisor = (int) ProcessHandle.current().pid();
    private final ProcessIdentity guard;
    /** Of what the last look found: whoever is forked by these is in the same ones, whoever adopts it. */
    private Set<Integer> sessions = Set.of();

    GuardKill(ProcessIdentity guard) {
        this.guard = guard;
    }

    /** Does all of it once with nobody there, so that nothing needs to be loaded from a disk that hangs by then. */
    static void load() throws InterruptedException {
        new GuardKill(NOBODY).run();
    }

    void run() throws InterruptedException {
        int clean = 0;
        for (int looks = 1; clean < PROOF_LOOKS; looks++) {
            List<ProcessEntry> found = guarded(ProcessTable.read());
            guard.kill();
            found.forEach(entry -> entry.identity().kill());
            clean = found.isEmpty() ? clean + 1 : 0;
            Thread.sleep(FIRST_PAUSE.multipliedBy(Math.min(looks, LONGEST_PAUSE_FACTOR)));
        }
    }

    /**
     * What lives below the guard, be that of this supervisor or of one that is gone; and once the guard is gone, below this
     * supervisor in sessions that were the guests'.
     */
    List<ProcessEntry> guarded(ProcessTable table) {
        Set<ProcessEntry> found = new HashSet<>();
        if (table.all().stream().anyMatch(entry -> entry.identity().equals(guard))) {
            found.addAll(table.descendantsOf(guard.pid()));
        }
        for (ProcessEntry entry : table.descendantsOf(supervisor)) {
            if (sessions.contains(entry.session())) {
                found.add(entry);
                found.addAll(table.descendantsOf(entry.pid()));
            }
        }
        found.removeIf(entry -> !entry.isAlive() || entry.identity().equals(guard));
        if (!found.isEmpty()) {
            sessions = new HashSet<>(found.stream().map(ProcessEntry::session).toList());
        }
        return List.copyOf(found);
    }
}
