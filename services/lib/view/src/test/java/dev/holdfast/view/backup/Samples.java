package dev.holdfast.view.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.Position;
import dev.holdfast.simulator.scenario.Guests;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Decisions about backups, on the days of 2026. */
final class Samples {

    static final BackupPolicy DAILY = BackupPolicy.builder()
            .set(BackupPolicy::to, "vault")
            .set(BackupPolicy::every, Duration.ofDays(1))
            .set(BackupPolicy::prove, Duration.ofDays(7))
            .build();
    static final long MIB = 1 << 20;

    private final List<Event> events = new ArrayList<>();
    private final List<Instant> times = new ArrayList<>();

    /** Day 0 is 1 January. */
    static Instant day(int day) {
        return Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(day));
    }

    static String id(int day) {
        return "%08x".formatted(day).repeat(8);
    }

    /** That of day 0 is the first. */
    static Backup backup(int day, long added) {
        return new Backup(
                id(day),
                "vault",
                "b",
                null,
                day(day),
                day(day),
                12,
                1_024 * MIB,
                added,
                day == 0,
                Duration.ofSeconds(4),
                "restic",
                "");
    }

    static Proof proof(Proof.Verdict verdict, int ofDay, int day, String detail) {
        return new Proof(
                verdict,
                id(ofDay),
                "vault",
                "c",
                day(ofDay),
                day(day),
                1_024 * MIB,
                Duration.ofSeconds(6),
                Duration.ofSeconds(1),
                detail);
    }

    Samples add(int day, Event event) {
        events.add(event);
        times.add(day(day));
        return this;
    }

    Samples declared(String guest, int day, BackupPolicy policy) {
        return add(
                day,
                new GuestEvent.GuestDeclared(
                        guest,
                        Guests.of(
                                        guest,
                                        RestartPolicy.DEFAULT,
                                        Duration.ofSeconds(5),
                                        null,
                                        NodeRules.ANY,
                                        RequestedState.STARTED)
                                .with(GuestSpec::backup, policy)));
    }

    Samples made(String guest, int day) {
        return add(day, new BackupEvent.BackupFiled(guest, 1, null, backup(day, MIB), null));
    }

    Samples proved(String guest, Proof.Verdict verdict, int ofDay, int day, String detail) {
        return add(day, new BackupEvent.ProofFiled(guest, 1, null, proof(verdict, ofDay, day, detail)));
    }

    /** They are numbered from 101. */
    BackupLedger tell(BackupLedger ledger) {
        for (int i = 0; i < events.size(); i++) {
            Cause cause = new Cause(Rule.BACKUP, new Position("replica.reports", i), -1, List.of());
            ledger.see(new Decision(101 + i, cause, events.get(i)), times.get(i));
        }
        return ledger;
    }
}
