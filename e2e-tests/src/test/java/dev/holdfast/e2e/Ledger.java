package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;

/** How many rows a {@link LedgerGuest} must have, and how many its snapshots and backups must hold. */
@NullMarked
final class Ledger {

    /** A row whose answer was lost may have been written, so a count is known within two limits. */
    record Rows(int least, int most) {

        static final Rows NONE = new Rows(0, 0);

        void require(int count, String what) {
            assertThat(count).as("rule 3: the rows of " + what).isBetween(least, most);
        }
    }

    final LedgerGuest guest;
    final Map<String, Rows> snapshots = new ConcurrentSkipListMap<>();
    final Map<String, Rows> backups = new ConcurrentSkipListMap<>();

    private final Set<String> earlierCopies = new HashSet<>();
    private Rows rows = Rows.NONE;
    private int mostEver;
    private VmIdentity identity = new VmIdentity();

    Ledger(LedgerGuest guest) {
        this.guest = guest;
    }

    synchronized VmIdentity identity() {
        return identity;
    }

    synchronized Rows rows() {
        return rows;
    }

    /** What a copy may hold that was asked for when the guest had those rows, and is made now. */
    synchronized Rows since(Rows before) {
        return new Rows(before.least(), rows.most());
    }

    /** A command has said that the guest goes back to these. */
    synchronized void expect(Rows next) {
        rows = next;
    }

    /** Any state that the guest has ever had is right now. */
    synchronized Rows anyEarlier() {
        return new Rows(0, mostEver);
    }

    /** The log has stated a loss. What was copied in the same step may be from before it, or after it. */
    synchronized void allowLoss() {
        rows = anyEarlier();
        for (Map<String, Rows> copies : List.of(snapshots, backups)) {
            copies.replaceAll((name, held) -> earlierCopies.contains(name) ? held : rows);
        }
    }

    synchronized void endStep() {
        earlierCopies.addAll(snapshots.keySet());
        earlierCopies.addAll(backups.keySet());
    }

    /** The guest is a new one. */
    synchronized void clear() {
        rows = Rows.NONE;
        mostEver = 0;
        identity = new VmIdentity();
        snapshots.clear();
        backups.clear();
    }

    /** Adds a row without judging the count, because a failover may be under way. */
    synchronized void tryRow() {
        guest.state()
                .filter(state -> state.phase() instanceof GuestPhase.Running)
                .ifPresent(state -> {
                    boolean isAcknowledged = guest.ask(state, true).isPresent();
                    rows = new Rows(isAcknowledged ? rows.least() + 1 : rows.least(), rows.most() + 1);
                    mostEver = Math.max(mostEver, rows.most());
                });
    }

    /** False if the guest does not answer. */
    synchronized boolean check(GuestState state) {
        OptionalInt count = guest.ask(state, false);
        count.ifPresent(found -> {
            rows.require(found, state.name());
            rows = new Rows(found, found);
        });
        return count.isPresent();
    }
}
