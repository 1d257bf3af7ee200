package dev.holdfast.console.history;

import dev.holdfast.audit.history.History;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.console.history.Aside.Known;
import dev.holdfast.console.history.Follower.Followed;
import dev.holdfast.console.history.OutageList.Row;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.console.live.Recent;
import dev.holdfast.console.page.Times;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.GrowingJournal;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The past of a cluster, read from its journal. It reads nothing while nobody looks. */
public final class JournalPast implements Past, AutoCloseable {

    static final int FEW_OUTAGES = 5;

    private static final int KEPT_MOMENTS = 8;
    private static final int KEPT_LISTS = 64;
    private static final int KEPT_OUTAGE_LANES = 8;
    /** The clocks of the nodes and the console may be so far apart. */
    private static final Duration SKEW = Duration.ofMinutes(1);
    /** What has not been renewed for so long is shown with its age. */
    private static final Duration OLD = Duration.ofSeconds(30);

    private static final Duration AROUND_AN_OUTAGE = Duration.ofSeconds(15);
    /** Of a longer outage only the end is drawn. */
    private static final Duration LONGEST_OUTAGE = Duration.ofHours(2);

    private final String cluster;
    private final Supplier<JournalSource> sources;
    private final Readings readings;
    private final FoldQueue queue;
    private final Follower hour;
    private final Follower day;
    private final Recent<List<Object>, Moment> moments = new Recent<>(KEPT_MOMENTS);
    private final Recent<String, Aside<List<Row>>> olderOutages = new Recent<>(KEPT_LISTS);
    private final Recent<Long, Aside<Lanes>> outageLanes = new Recent<>(KEPT_OUTAGE_LANES);

    JournalPast(
            String cluster,
            Supplier<JournalSource> sources,
            Supplier<GrowingJournal> journals,
            Readings readings,
            FoldQueue queue) {
        this.queue = queue;
        this.cluster = cluster;
        this.sources = sources;
        this.readings = readings;
        this.hour = new Follower(journals, Duration.ofHours(1), queue);
        this.day = new Follower(journals, Duration.ofDays(1), queue);
    }

    /** @param access opens a new connection at each call */
    public static JournalPast open(ClusterConfig config, Supplier<ClusterAccess> access, Readings readings) {
        return new JournalPast(
                config.name(),
                () -> JournalSource.of(access.get(), config.name()),
                () -> GrowingJournal.of(access.get()),
                readings,
                new FoldQueue());
    }

    String cluster() {
        return cluster;
    }

    /** Waits for its turn with other long readings. */
    <T> T inTurn(Supplier<T> reading) {
        return queue.ask(reading);
    }

    /** Waits for its turn and asks the journal. */
    <T> T ask(Function<JournalSource, T> question) {
        return queue.ask(() -> read(question));
    }

    private <T> T read(Function<JournalSource, T> question) {
        try (JournalSource source = sources.get()) {
            return question.apply(source);
        }
    }

    @Override
    public Moment at(Instant moment) {
        Reading reading = readings.now();
        if (moment.isAfter(reading.at().plus(SKEW))) {
            throw Failure.badInput(moment + " is in the future. Choose an earlier time.");
        }
        // A new decision may be the first one after the moment.
        List<Object> key = List.of(moment, News.newestNumber(reading));
        Moment kept = moments.get(key).orElse(null);
        if (kept != null) {
            return kept;
        }
        Moment folded = ask(source -> MomentFold.at(source, moment, reading));
        boolean isFinal = folded.later() != null
                || isCurrent(reading) && moment.isBefore(reading.at().minus(SKEW));
        return isFinal ? moments.get(key, () -> folded) : folded;
    }

    @Override
    public Timeline timeline(Scope scope) {
        Reading reading = readings.now();
        Timeline read = scope.range() == Range.OUTAGE ? lastOutage(scope, reading) : recent(scope, reading);
        if (reading.overview() == null && !read.lanes().isEmpty()) {
            // What has to be masked is not known yet.
            return new Timeline(scope, read.from(), read.to(), List.of(), "", Aside.READING, read.newest());
        }
        List<Lanes.Lane> lanes = read.lanes().stream()
                .map(lane -> Bars.masked(lane, reading.secrets()))
                .toList();
        return new Timeline(scope, read.from(), read.to(), lanes, read.leftOut(), read.note(), read.newest());
    }

    /** @throws Failure until the log has been read, since what has to be masked is not known before */
    Secrets secrets(List<Decision> shown) {
        Reading reading = readings.now();
        if (reading.overview() == null) {
            throw Failure.noAnswer(reading.problem());
        }
        return reading.secrets().with(shown, reading.overview().state());
    }

    private Timeline recent(Scope scope, Reading reading) {
        Follower follower = scope.range() == Range.DAY ? day : hour;
        Known<Followed> known = follower.look(reading);
        if (known.value() == null || known.value().drawn() == null) {
            Instant to = reading.at().truncatedTo(ChronoUnit.MINUTES);
            return new Timeline(
                    scope, to.minus(follower.length()), to, List.of(), "", note(known, reading), newest(null, reading));
        }
        return drawn(scope, known.value().drawn(), note(known, reading), newest(known.value(), reading));
    }

    private Timeline lastOutage(Scope scope, Reading reading) {
        OutageList outages = outages(scope, reading);
        if (outages.rows().isEmpty()) {
            return Timeline.none(scope, outages.note().isEmpty() ? "The journal holds no outage." : outages.note());
        }
        Row outage = outages.rows().getFirst();
        Instant to = outage.ended().plus(AROUND_AN_OUTAGE);
        Instant from = Collections.max(List.of(outage.begun().minus(AROUND_AN_OUTAGE), to.minus(LONGEST_OUTAGE)));
        Followed followed = hour.look(reading).value();
        Lanes recent = followed.lanes();
        boolean isRecent = !from.isBefore(followed.drawn().from());
        Known<Lanes> known = outageLanes
                .get(outage.number(), () -> new Aside<>(queue))
                .look(
                        reading.at(),
                        recent.to().isBefore(to) ? recent.to() : to,
                        before -> Bars.drawable((isRecent ? recent : folded(from, to)).between(from, to)));
        return known.value() == null
                ? new Timeline(scope, from, to, List.of(), "", known.note(), newest(followed, reading))
                : drawn(scope, known.value(), outages.note(), newest(followed, reading));
    }

    private Lanes folded(Instant from, Instant to) {
        return read(source -> Lanes.of(source.history(note -> {}).since(from), from, to, name -> true));
    }

    private static Timeline drawn(Scope scope, Lanes lanes, String note, Instant newest) {
        LaneChoice choice = LaneChoice.of(lanes, scope);
        return new Timeline(scope, lanes.from(), lanes.to(), choice.lanes(), choice.leftOut(), note, newest);
    }

    private static Instant newest(Followed followed, Reading reading) {
        return followed == null || followed.lanes().marks().isEmpty()
                ? News.newest(reading).map(Occurrence::at).orElse(null)
                : followed.lanes().marks().getLast().at();
    }

    @Override
    public OutageList outages(Scope scope) {
        OutageList list = outages(scope, readings.now());
        return scope.at() == null || !list.note().isEmpty() || list.rows().isEmpty()
                ? list
                : new OutageList(list.guest(), list.rows(), "This list goes on to the present.");
    }

    /** The follower sees outages as they end. Those before it are looked up once, and again after a gap. */
    private OutageList outages(Scope scope, Reading reading) {
        String guest = scope.guest();
        Known<Followed> recent = hour.look(reading);
        if (recent.value() == null || recent.value().drawn() == null) {
            return new OutageList(guest, List.of(), recent.note());
        }
        Long gaps = recent.value().gaps();
        Known<List<Row>> older = olderOutages
                .get(guest, () -> new Aside<>(queue))
                .look(reading.at(), gaps, before -> lookUp(guest, Objects.requireNonNullElse(before, List.of())));
        List<Row> seen = recent.value().outages().stream()
                .filter(row -> guest == null || row.guest().equals(guest))
                .limit(FEW_OUTAGES)
                .toList();
        return new OutageList(
                guest,
                newestOf(seen, Objects.requireNonNullElse(older.value(), List.of())),
                gaps.equals(older.version()) ? note(recent, reading) : older.note());
    }

    private List<Row> lookUp(String guest, List<Row> known) {
        long after = known.isEmpty() ? 0 : known.getFirst().number();
        return newestOf(known, read(source -> outages(source, guest, after, Long.MAX_VALUE, FEW_OUTAGES)));
    }

    /** The newest outages with a number between the two, newest first. */
    static List<Row> outages(JournalSource source, String guest, long after, long before, int most) {
        History history = source.history(note -> {});
        Aliases aliases = guest == null ? Aliases.NONE : history.aliases();
        return history
                .receipts(
                        end -> end.sequence() > after
                                && end.sequence() < before
                                && !(end.event() instanceof GuestEvent.GuestRecovered over && over.live())
                                && (guest == null || aliases.isSame(end.event().entity(), end.sequence(), guest)),
                        most)
                .reversed()
                .stream()
                .map(Row::of)
                .toList();
    }

    private static List<Row> newestOf(List<Row> some, List<Row> others) {
        TreeMap<Long, Row> byNumber = new TreeMap<>(Comparator.reverseOrder());
        Stream.concat(some.stream(), others.stream()).forEach(row -> byNumber.put(row.number(), row));
        return byNumber.values().stream().limit(FEW_OUTAGES).toList();
    }

    /** Empty only if what was read is current. */
    private static String note(Known<Followed> known, Reading reading) {
        Followed followed = known.value();
        if (followed == null) {
            return known.note();
        }
        String until = followed.lanes() == null
                ? ""
                : " Shown up to " + Times.full(followed.lanes().to()) + ".";
        if (!known.problem().isEmpty()) {
            return known.note().replaceFirst("\\.?$", ".") + until;
        }
        if (!followed.isAtEnd()) {
            return Aside.READING + " " + followed.percent() + " %." + until;
        }
        if (!isCurrent(reading)) {
            return "The log does not answer." + until;
        }
        return known.at().isBefore(reading.at().minus(OLD)) ? Aside.READING + until : "";
    }

    private static boolean isCurrent(Reading reading) {
        Duration age = reading.overview() == null ? null : reading.overview().age();
        return reading.problem().isEmpty()
                && age != null
                && age.plus(reading.overview().undecided()).compareTo(OLD) < 0;
    }

    @Override
    public void close() {
        queue.closeAfter(() -> {
            hour.close();
            day.close();
        });
    }
}
