package dev.holdfast.core.fold;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.BackupRequest;
import dev.holdfast.core.backup.BackupRetry;
import dev.holdfast.core.backup.BackupTimes;
import dev.holdfast.core.backup.BackupWait;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A guest's backups while one event or observation is applied to them. */
public final class BackupsEdit {

    BackupOrder order;
    public BackupProgress progress;
    BackupRequest request;
    String waiting;
    String waitingKey;
    boolean late;
    List<Backup> recent;
    BackupFailure failure;
    Proof proven;
    Proof unproven;
    TargetFacts target;
    Duration since;
    public Map<String, Duration> replicas;
    Duration ordered;
    public Duration heard;
    Duration made;
    Duration thorough;
    BackupRetry makeRetry;
    Duration proved;
    int verdicts;
    BackupRetry proofRetry;
    public Duration unprovenSince;
    List<String> bad;
    String suspect;
    public BackupWait awaited;
    Duration restUntil;
    public Duration regular;
    Instant told;
    Duration dueSince;

    private BackupsEdit(Backups from, BackupTimes times) {
        order = from.order();
        progress = from.progress();
        request = from.request();
        waiting = from.waiting();
        waitingKey = from.waitingKey();
        late = from.late();
        recent = new ArrayList<>(from.recent());
        failure = from.failure();
        proven = from.proven();
        unproven = from.unproven();
        target = from.target();
        since = times.since();
        replicas = times.replicas();
        ordered = times.ordered();
        heard = times.heard();
        made = times.made();
        thorough = times.thorough();
        makeRetry = times.makeRetry();
        proved = times.proved();
        verdicts = times.verdicts();
        proofRetry = times.proofRetry();
        unprovenSince = times.unprovenSince();
        bad = new ArrayList<>(times.bad());
        suspect = times.suspect();
        awaited = times.request();
        restUntil = times.restUntil();
        regular = times.regular();
        told = times.told();
        dueSince = times.dueSince();
    }

    /** Null for null. */
    public static Backups changed(Backups from, Duration now, Consumer<BackupsEdit> change) {
        if (from == null) {
            return null;
        }
        BackupsEdit edit = new BackupsEdit(from, from.times() == null ? BackupTimes.beginning(now) : from.times());
        change.accept(edit);
        return edit.done();
    }

    private Backups done() {
        BackupTimes times = new BackupTimes(
                since,
                replicas,
                ordered,
                heard,
                made,
                thorough,
                makeRetry,
                proved,
                verdicts,
                proofRetry,
                unprovenSince,
                bad,
                suspect,
                awaited,
                restUntil,
                regular,
                told,
                dueSince);
        return new Backups(
                order,
                progress,
                request,
                waiting,
                late,
                recent,
                failure,
                proven,
                unproven,
                target,
                times,
                waiting == null ? null : waitingKey);
    }
}
