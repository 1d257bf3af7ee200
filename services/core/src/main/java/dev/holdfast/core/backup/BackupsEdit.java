package dev.holdfast.core.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A guest's backups while one event or observation is applied to them. */
public final class BackupsEdit {

    public BackupOrder order;
    public BackupProgress progress;
    public BackupRequest request;
    public String waiting;
    public String waitingKey;
    public boolean late;
    public List<Backup> recent;
    public BackupFailure failure;
    public Proof proven;
    public Proof unproven;
    public TargetFacts target;
    public Duration since;
    public Map<String, Duration> replicas;
    public Duration ordered;
    public Duration heard;
    public Duration made;
    public Duration thorough;
    public BackupRetry makeRetry;
    public Duration proved;
    public int verdicts;
    public BackupRetry proofRetry;
    public Duration unprovenSince;
    public List<String> bad;
    public String suspect;
    public BackupWait awaited;
    public Duration restUntil;
    public Duration regular;
    public Instant told;
    public Duration dueSince;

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
