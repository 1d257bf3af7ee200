package dev.holdfast.guard.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuardKillTest {

    private static final int SUPERVISOR = (int) ProcessHandle.current().pid();
    private static final int GUARD = 5_000_000;
    private static final int NODE = 5_000_010;
    private static final int GUEST = 5_000_020;
    private static final int FORKED = 5_000_030;

    private final GuardKill kill = new GuardKill(new ProcessIdentity(GUARD, GUARD));

    @Test
    void whatAGuestForksIsFoundWhetherOrNotTheGuardIsGone() {
        ProcessEntry guard = entry(GUARD, SUPERVISOR, GUARD, 'D');
        ProcessEntry node = entry(NODE, SUPERVISOR, NODE, 'S');

        assertThat(look(guard, node, entry(GUEST, GUARD, GUEST, 'S'))).containsExactly(GUEST);
        assertThat(look(guard, node, entry(FORKED, GUARD, GUEST, 'S'))).containsExactly(FORKED);
        assertThat(look(node, entry(FORKED, SUPERVISOR, GUEST, 'S'))).containsExactly(FORKED);
        assertThat(look(node, entry(FORKED, SUPERVISOR, GUEST, 'Z'))).isEmpty();
    }

    @Test
    void theGuestsOfAGuardThatAnEarlierSupervisorLeftAreFound() {
        assertThat(look(entry(GUARD, 1, GUARD, 'S'), entry(GUEST, GUARD, GUEST, 'S'))).containsExactly(GUEST);
    }

    private List<Integer> look(ProcessEntry... entries) {
        return kill.guarded(new ProcessTable(List.of(entries))).stream().map(ProcessEntry::pid).toList();
    }

    private static ProcessEntry entry(int pid, int parent, int session, char state) {
        return new ProcessEntry(pid, parent, session, state, 1, pid);
    }
}
