package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.state.GuestState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the settings of the guests against what commands have reported. A fact has the value that a command reported as done, or that
 * of either one if two did so at once. Every other fact is as before.
 */
@NullMarked
final class AdminFacts {

    /** The value of a fact that is not there, such as a snapshot that was deleted. */
    static final String ABSENT = "absent";

    private final List<Ledger> ledgers;
    private final Map<String, Set<String>> done = new HashMap<>();
    private final Map<String, Set<String>> perhapsDone = new HashMap<>();
    private Map<String, String> before;

    AdminFacts(List<Ledger> ledgers) {
        this.ledgers = ledgers;
        this.before = read();
    }

    synchronized void isDone(LedgerGuest guest, String key, Object value) {
        done.computeIfAbsent(guest.kind + " " + key, _ -> new HashSet<>()).add(value.toString());
    }

    /** The command has said that it does not know. */
    synchronized void isPerhapsDone(LedgerGuest guest, String key, Object value) {
        perhapsDone
                .computeIfAbsent(guest.kind + " " + key, _ -> new HashSet<>())
                .add(value.toString());
    }

    /** A guest was made anew. */
    synchronized void forget() {
        before = read();
        done.clear();
        perhapsDone.clear();
    }

    synchronized void check() {
        Map<String, String> now = read();
        Set<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(now.keySet());
        keys.addAll(done.keySet());
        for (String key : keys) {
            Set<String> allowed = new HashSet<>(done.getOrDefault(key, Set.of(before.getOrDefault(key, ABSENT))));
            allowed.addAll(perhapsDone.getOrDefault(key, Set.of()));
            assertThat(now.getOrDefault(key, ABSENT))
                    .as(
                            done.containsKey(key)
                                    ? "rule 1: %s, as a command has reported"
                                    : "rule 2: %s, which no command has changed",
                            key)
                    .isIn(allowed);
        }
        before = now;
        done.clear();
        perhapsDone.clear();
    }

    private Map<String, String> read() {
        Map<String, String> all = new TreeMap<>();
        for (Ledger ledger : ledgers) {
            of(ledger.guest.state().orElseThrow())
                    .forEach((key, value) -> all.put(ledger.guest.kind + " " + key, value.toString()));
        }
        return all;
    }

    private static Map<String, Object> of(GuestState guest) {
        GuestSpec spec = guest.spec();
        Map<String, Object> facts = new HashMap<>();
        facts.put("name", guest.name());
        facts.put("requested", guest.requested());
        facts.put("paused", guest.replication().isPaused());
        facts.put("nodes", spec.nodes());
        facts.put("priority", spec.priority());
        facts.put("restart.maxRestarts", spec.restart().maxRestarts());
        facts.put("restart.maxRelocations", spec.restart().maxRelocations());
        facts.put("replication.keep", spec.replication().keep());
        guest.snapshots().stream()
                .filter(named -> named.isTaken())
                .forEach(named -> facts.put("snapshot " + named.name(), true));
        MachineSpec machine = spec.machine();
        if (machine != null) {
            facts.put("uuid", machine.uuid());
            machine.disks().stream()
                    .filter(disk -> disk.kind() == MachineDisk.Kind.DISK)
                    .forEach(disk ->
                            facts.put("disk " + disk.file(), disk.sizeBytes() == null ? 0 : disk.sizeBytes() >> 20));
            machine.network().forEach(card -> card.forward().keySet().forEach(port -> facts.put("card " + port, true)));
        }
        return facts;
    }
}
