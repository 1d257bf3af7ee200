package dev.holdfast.console.page;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.console.history.Moment;
import dev.holdfast.console.live.Reading;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.health.LogAge;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Notice;
import dev.holdfast.view.read.PromisedGuests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster as all pages show it at one moment, now or in the past. Immutable, so that streams can share it. */
public final class Situation {

    /** Longer than a usual failover of Kafka. {@code console.js} gives the page the same time. */
    static final Duration OLD_AFTER = Duration.ofSeconds(5);

    private static final Overview NOTHING = new Overview(ClusterState.EMPTY, LastBeats.of(List.of()), Map.of());

    /** Why what is shown is old. */
    enum Old {
        UNREAD,
        PROBLEM,
        LOG,
        DECISIONS
    }

    private final Reading reading;
    private final boolean past;
    private final Old old;
    private final Overview overview;
    private final ClusterHealth health;
    private final Map<String, List<Finding>> byGuest;
    private final List<OpenProblem> needs;
    private final BackupLines backups;

    private Situation(Reading reading, boolean past) {
        this.reading = reading;
        this.past = past;
        this.old = old(reading);
        Overview read = Objects.requireNonNullElse(reading.overview(), NOTHING);
        this.overview = old == null ? read : read.asLastRead();
        this.health = overview.health();
        this.byGuest = health.findings().stream()
                .filter(OpenProblem::isAboutGuest)
                .collect(Collectors.groupingBy(Finding::subject));
        this.needs = isRead() ? OpenProblem.of(health.findings()) : List.of();
        this.backups = new BackupLines(overview.state(), reading.at(), reading.secrets());
    }

    static Situation of(Reading reading) {
        return new Situation(reading, false);
    }

    static Situation of(Moment moment, Secrets present) {
        Secrets secrets = present.with(
                Reading.decisions(moment.events()), moment.overview().state());
        return new Situation(
                new Reading(moment.at(), moment.overview(), moment.events(), "", secrets, PromisedGuests.NONE), true);
    }

    private static Old old(Reading reading) {
        Overview overview = reading.overview();
        if (overview == null) {
            return Old.UNREAD;
        }
        if (!ClusterHealth.isCurrent(overview.state(), overview.age())
                || overview.age().compareTo(OLD_AFTER) >= 0) {
            return Old.LOG;
        }
        if (!reading.problem().isEmpty()) {
            return Old.PROBLEM;
        }
        ClusterSettings settings = overview.state().settings();
        return settings != null && overview.undecided().compareTo(LogAge.limit(settings.timing())) >= 0
                ? Old.DECISIONS
                : null;
    }

    public Instant at() {
        return reading.at();
    }

    public boolean isRead() {
        return old != Old.UNREAD;
    }

    public boolean isOld() {
        return old != null;
    }

    public boolean isPast() {
        return past;
    }

    /** Since the newest heartbeat; null if that is not known. */
    public Duration logAge() {
        return isRead() ? reading.overview().age() : null;
    }

    /** Of versions and network paths, as they are now. */
    public List<Notice> nodeNotices() {
        return Stream.concat(
                        overview.versions().notice().stream(),
                        overview.promiseNotice().filter(_ -> !isOld() && !past).stream())
                .toList();
    }

    /** What the guards say now; nothing unless the log is old. */
    public PromisedGuests promised() {
        return isOld() ? reading.promised() : PromisedGuests.NONE;
    }

    /** What an empty list says: that text, unless nothing has been read. */
    public String empty(String text) {
        return isRead() ? text : "Shown as soon as the log is read.";
    }

    /** Null if it is not old. */
    Old old() {
        return old;
    }

    Reading reading() {
        return reading;
    }

    /** If it is old, as it was when it was last current. */
    Overview overview() {
        return overview;
    }

    ClusterState state() {
        return overview.state();
    }

    ClusterHealth health() {
        return health;
    }

    BackupLines backups() {
        return backups;
    }

    List<OpenProblem> needs() {
        return needs;
    }

    /** Of a guest and its copies, the worst first. */
    List<Finding> findings(String guest) {
        return byGuest.getOrDefault(guest, List.of());
    }

    boolean hasCopyTrouble(String guest) {
        return findings(guest).stream().anyMatch(finding -> finding.area() == Finding.Area.COPIES);
    }

    /** Who works on those, as sentences. */
    List<String> claims(Set<Subject> subjects) {
        return state().attention().claims().stream()
                .filter(claim -> subjects.contains(claim.subject()))
                .map(claim -> masked(Claim.personOf(claim.who()) + (past ? " was on " : " is on ")
                        + (subjects.size() == 1 ? "it" : claim.subject().name())
                        + " since " + Times.moment(claim.at(), at())
                        + (claim.why().isBlank() ? "" : ": " + claim.why())))
                .toList();
    }

    /** An age by the newest heartbeats, counted on to this moment. */
    Duration counted(Duration age) {
        return logAge() == null ? age : age.plus(logAge());
    }

    /** Free text without secrets, and with durations that people can read; empty for null. */
    String masked(String text) {
        return ShortForms.of(Times.inSeconds(reading.secrets().masked(text)));
    }
}
