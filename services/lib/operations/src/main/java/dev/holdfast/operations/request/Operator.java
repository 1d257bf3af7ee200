package dev.holdfast.operations.request;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.RequestClient;
import dev.holdfast.core.decide.replica.SeenRule;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.ClusterEvent.RecordRefused;
import dev.holdfast.core.event.ClusterEvent.SettingsApplied;
import dev.holdfast.core.event.ClusterEvent.SettingsRefused;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.spec.SpecDifference;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateProgress;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Asks the cluster in a person's name and waits for the answer on the log. Every request is a record with who, why and
 * when.
 *
 * @param patience how long to wait for an answer; a failover of the log may be under way
 * @param ids gives each request its id
 */
public record Operator(ClusterAccess access, String who, String why, Duration patience, Supplier<String> ids) {

    private static final Duration POLL = Duration.ofMillis(200);
    /** Records in which the answer to a repeated command is looked for. */
    private static final long RECENT = 2_000;
    /** A record has 64 KiB at most, with its headers and its list of changes. */
    private static final int MOST_SPEC_BYTES = 56 << 10;

    private static final String CLOSED = ". The shared operator only reads where a second factor is required. Set HOLDFAST_USER to your "
            + "own name, and run './holdfast login'";

    /** One whose requests get random ids. */
    public Operator(ClusterAccess access, String who, String why, Duration patience) {
        this(access, who, why, patience, () -> UUID.randomUUID().toString());
    }

    /** Whether the schemas in force carry all of the request. Those of an older release may not. */
    public boolean canAsk(OperatorCommand.Request request) {
        return access.codecs().of(TopicCatalogue.OPERATOR_COMMANDS)
                .carriesAllOf(new OperatorCommand("", "", "", Instant.EPOCH, request));
    }

    /** Whether the schemas in force carry all of the settings. */
    public boolean canSet(ClusterSettings next) {
        return access.codecs().of(TopicCatalogue.CLUSTER_SETTINGS).carriesAllOf(next);
    }

    /**
     * Asks something of the cluster.
     *
     * @throws Failure if it cannot be written, or is not answered in time
     */
    public Answer ask(OperatorCommand.Request request) {
        return ask(request, null);
    }

    /**
     * Asks for what is right only as things stand now: it is refused if they have changed when the cluster reads it, which may
     * be much later. Schemas of an older release leave that condition out.
     */
    public Answer askAsThingsStand(OperatorCommand.Request request) {
        Optional<ClusterState> present =
                new StateReader(access).read().map(PresentState::state).filter(state -> state.settings() != null);
        return ask(request, present.map(state -> {
            LastBeats beats = request instanceof OperatorCommand.NodeRequest ? LastBeats.read(access) : LastBeats.of(List.of());
            return SeenRule.of(state, request, node -> beats.of(node).map(LastBeats.Beat::beat));
        }).orElse(null));
    }

    private Answer ask(OperatorCommand.Request request, Seen seen) {
        String id = ids.get();
        try (Timeline events = Timeline.fromNow(access); StateProgress state = StateProgress.fromNow(access)) {
            Position written = write(record(new OperatorCommand(id, who, why, Instant.now(), request, seen)));
            return await(events, state, written, event -> toCommand(id, event));
        }
    }

    /**
     * Asks under an id that may have been used before, as by a second click. The decision maker does not answer an id
     * twice, so an answer among the recent decisions is returned, and nothing is written then.
     *
     * @param seen what the person saw; the decision maker refuses the request if that has changed
     * @throws Failure if it cannot be written, is not answered in time, or is not safe with the schemas in force
     */
    public Answer ask(String id, OperatorCommand.Request request, Seen seen) {
        OperatorCommand command = asCarried(
                new OperatorCommand(id, who, why, Instant.now().truncatedTo(ChronoUnit.MILLIS), request, seen),
                access.codecs());
        try (Timeline events = Timeline.fromLast(access, RECENT); StateProgress state = StateProgress.fromNow(access)) {
            return answerAmong(events.readToEnd(), id).orElseGet(() -> {
                Position written = write(record(command));
                return await(events, state, written, event -> toCommand(id, event));
            });
        }
    }

    /** The answer to the command of that id, if it is among the recent decisions. */
    public Optional<Answer> recentAnswer(String id) {
        try (Timeline events = Timeline.fromLast(access, RECENT)) {
            return answerAmong(events.readToEnd(), id);
        }
    }

    /** The answer to the command of that id, if it is one of these. */
    public static Optional<Answer> answerAmong(List<Occurrence> occurrences, String id) {
        return occurrences.stream()
                .flatMap(each -> each instanceof Occurrence.Decided decided
                        ? toCommand(id, decided.decision()).stream()
                        : Stream.empty())
                .findFirst();
    }

    /** Older schemas have no place for what a person saw. Only what cannot lose data goes without it. */
    static OperatorCommand asCarried(OperatorCommand command, Codecs codecs) {
        var codec = codecs.of(TopicCatalogue.OPERATOR_COMMANDS);
        if (codec.carriesAllOf(command)) {
            return command;
        }
        OperatorCommand.Request request = command.request();
        OperatorCommand plain = new OperatorCommand(command.id(), command.who(), command.why(), command.at(), request);
        boolean needsSeen = request instanceof OperatorCommand.ConfirmOff || request instanceof OperatorCommand.AcceptLoss;
        if (needsSeen || !codec.carriesAllOf(plain)) {
            throw Failure.failed("the cluster still uses the previous release's schemas, which cannot carry "
                    + (needsSeen ? "the facts that you saw" : "this command")
                    + ". When all nodes run this release, run './holdfast schemas register' and try again"
                    + (needsSeen ? ". Until then use './holdfast fence confirm' or './holdfast guest accept-loss'" : ""));
        }
        return plain;
    }

    /**
     * Asks for other settings. A record of settings has no id of its own: its place on the log stands for it.
     *
     * @throws Failure if it cannot be written, or is not answered in time; and if the schemas in force would leave out a part of it
     */
    public Answer change(ClusterSettings next) {
        requireCarried(next, access.codecs());
        try (Timeline events = Timeline.fromNow(access); StateProgress state = StateProgress.fromNow(access)) {
            Position written = write(record(TopicCatalogue.CLUSTER_SETTINGS, StateKey.CLUSTER, next));
            return await(events, state, written, decision -> toSettings(written, decision));
        }
    }

    /** Older schemas would drop these fields without a word, and the rest would come into force. */
    static void requireCarried(ClusterSettings next, Codecs codecs) {
        if ((next.fencing() != null || next.gap() != null) && !codecs.of(TopicCatalogue.CLUSTER_SETTINGS).carriesAllOf(next)) {
            throw Failure.failed("the cluster still uses the previous release's schemas, which cannot carry "
                    + (next.fencing() != null ? "power fencing" : "the measured gap of the log")
                    + ". When all nodes run this release, run './holdfast schemas register' and try again");
        }
    }

    /**
     * Declares a guest, or replaces its whole specification.
     *
     * @throws Failure if it cannot be written, or is not answered in time; and if the schemas in force are those of an
     *     older release and would leave out a part of it, such as the account that it runs as
     */
    public Answer declare(GuestSpec spec) {
        return declare(null, spec, null, false, false);
    }

    /**
     * Declares a new guest. It is refused if somebody else has added one of that name.
     *
     * @param earlier what a removed guest of that name left, for the new one to go on with; null to begin with an empty volume
     * @param fresh whether the replicas of a new guest may replace those of the removed one; ignored before rules 4
     */
    public Answer add(GuestSpec spec, EarlierData earlier, boolean fresh) {
        return declare(null, spec, earlier, fresh, true);
    }

    /** Changes the keys in which the two differ, and leaves the others as they are when the cluster reads it. */
    public Answer change(GuestSpec seen, GuestSpec spec) {
        return declare(seen, spec, null, false, false);
    }

    /** Before rules 5, the record cannot say what was seen, and replaces the whole specification. */
    private Answer declare(GuestSpec seen, GuestSpec spec, EarlierData earlier, boolean fresh, boolean onlyNew) {
        ClusterState before = new StateReader(access).stateOrEmpty();
        boolean isConditional = before.hasRules(RulesVersion.V5);
        String id = ids.get();
        boolean hasNewSchemas = before.hasRules(RulesVersion.V4);
        GuestState known = before.guests().get(spec.name());
        List<String> changes = known == null || !hasNewSchemas
                ? List.of()
                : SpecDifference.between(seen == null ? known.specInForce() : seen, spec);
        GuestSpecChange declared = new GuestSpecChange(
                id, who, why, Instant.now().truncatedTo(ChronoUnit.MILLIS), spec, earlier, fresh && hasNewSchemas, changes,
                isConditional && seen != null && fitTogether(seen, spec) ? seen : null, isConditional && onlyNew);
        try (Timeline events = Timeline.fromNow(access); StateProgress state = StateProgress.fromNow(access)) {
            boolean isPlain = canDeclare(spec);
            if (isPlain && !isCarried(declared)) {
                throw Failure.failed("an earlier guest named " + spec.name() + " was removed, and its newest data is on " + earlier.node()
                        + ". The cluster still uses the previous release's schemas, so the new guest cannot take over that "
                        + "data. When all nodes run this release, run './holdfast schemas register' and add the guest again. "
                        + "To start with an empty volume instead, add --fresh");
            }
            if (!isPlain) {
                throw Failure.failed("the specification uses a feature of this release (user, group, memory, cpus, machine, "
                        + "backup, storedAs, replication.targets, restart.onShutdown, restart.retryError, "
                        + "or a probe of kind command or agent), but the cluster still uses the "
                        + "previous release's schemas. When all nodes run this release, run './holdfast schemas register' "
                        + "and add the guest again");
            }
            write(record(new OperatorCommand(id, who, why, Instant.now(), new OperatorCommand.DeclareGuest(spec.name()))));
            Position written = write(record(TopicCatalogue.GUEST_SPECS, spec.name(), declared));
            return await(events, state, written, event -> toCommand(id, event));
        }
    }

    private boolean fitTogether(GuestSpec seen, GuestSpec spec) {
        return Stream.of(seen, spec)
                .filter(this::canDeclare)
                .map(each -> record(TopicCatalogue.GUEST_SPECS, each.name(), new GuestSpecChange("", who, why, Instant.EPOCH, each)))
                .mapToInt(encoded -> encoded.value().length)
                .sum() <= MOST_SPEC_BYTES;
    }

    /** Whether the schemas in force can say all of it. */
    public boolean canDeclare(GuestSpec spec) {
        return isCarried(new GuestSpecChange("", who, why, Instant.EPOCH, spec));
    }

    private boolean isCarried(GuestSpecChange declared) {
        return access.codecs().of(TopicCatalogue.GUEST_SPECS).carriesAllOf(declared);
    }

    /**
     * Has a guest stopped and forgotten, and takes its specification off the log.
     *
     * @param leaveRunning leave it running where it runs instead of stopping it
     * @throws Failure if it cannot be written, or is not answered in time
     */
    public Answer remove(String guest, boolean leaveRunning) {
        Answer answer = ask(new OperatorCommand.RemoveGuest(guest, leaveRunning));
        // Only now: a tombstone read before the command would make the guest unknown to it.
        if (answer.accepted()) {
            withdraw(guest);
        }
        return answer;
    }

    /** Takes the specification of that name off the log. A guest of that name is removed by it. */
    public void withdraw(String guest) {
        write(access.encoder().tombstone(TopicCatalogue.GUEST_SPECS, guest));
    }

    private ProducerRecord<byte[], byte[]> record(OperatorCommand command) {
        return record(TopicCatalogue.OPERATOR_COMMANDS, command.request().target(), command);
    }

    private ProducerRecord<byte[], byte[]> record(Topic topic, String key, Record body) {
        return access.encoder().record(topic, key, body);
    }

    private Position write(ProducerRecord<byte[], byte[]> record) {
        return new Position(record.topic(), access.requests().map(voters -> submit(voters, record)).orElseGet(() -> produce(record)));
    }

    private long submit(RequestClient voters, ProducerRecord<byte[], byte[]> record) {
        return switch (voters.submit(record)) {
            case Outcome.Written(long offset) -> offset;
            case Outcome.Refused(String reason) -> throw Failure.failed("not written: " + reason);
            case Outcome.OutOfTime(String reason) -> throw Failure.failed("not written: " + reason);
            case Outcome.Unknown(String reason) -> throw Failure.noAnswer(
                    "the request may not have been written: no voter confirmed it on port " + Ports.REQUESTS + " (" + reason + ")");
        };
    }

    private long produce(ProducerRecord<byte[], byte[]> record) {
        try {
            return access.producer().send(record).get().offset();
        } catch (ExecutionException | KafkaException failed) {
            Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
            refusal(failed).ifPresent(reason -> {
                throw Failure.failed("not written: the brokers do not let " + access.user() + " write to " + record.topic()
                        + " (" + reason + ")" + (access.user().equals(ClusterSecrets.OPERATOR) ? CLOSED : ""));
            });
            throw Failure.noAnswer("the request may not have been written to " + record.topic() + " (" + cause.getMessage()
                    + "). The cluster has no quorum, or this host is cut off. Run './holdfast doctor' to see which nodes answer");
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted. The request may or may not have been written");
        }
    }

    /** Why the brokers do not take it from this user; empty if that is not what is wrong. */
    private static Optional<String> refusal(Throwable failed) {
        return Stream.iterate(failed, Objects::nonNull, Throwable::getCause)
                .filter(each -> each instanceof AuthorizationException || each instanceof AuthenticationException)
                .findFirst()
                .map(Throwable::getMessage);
    }

    private static Optional<Answer> toCommand(String id, Decision decision) {
        return decision.event() instanceof CommandAnswered answer && answer.commandId().equals(id)
                ? Optional.of(new Answer(id, answer.target(), answer.accepted(), answer.answer()))
                : Optional.empty();
    }

    private static Optional<Answer> toSettings(Position place, Decision decision) {
        if (!decision.cause().input().equals(place)) {
            return Optional.empty();
        }
        String id = place.toString();
        return switch (decision.event()) {
            case SettingsApplied applied ->
                Optional.of(new Answer(id, applied.entity(), true, applied.summary() + "; in force"));
            case SettingsRefused refused -> Optional.of(new Answer(id, refused.entity(), false, refused.reason()));
            case RecordRefused refused -> Optional.of(new Answer(id, refused.entity(), false, refused.reason()));
            default -> Optional.empty();
        };
    }

    /** @param answer what a decision says to the request; empty if it speaks of something else */
    private Answer await(Timeline events, StateProgress state, Position written, Function<Decision, Optional<Answer>> answer) {
        long end = System.nanoTime() + patience.toNanos();
        while (System.nanoTime() < end) {
            for (Occurrence occurrence : events.poll(POLL)) {
                if (occurrence instanceof Occurrence.Decided decided) {
                    Optional<Answer> found = answer.apply(decided.decision());
                    if (found.isPresent()) {
                        // The caller may read the state next. The answer is true even if that state does not come in time.
                        state.await(decided.decision().sequence(), Duration.ofNanos(end - System.nanoTime()));
                        return found.get();
                    }
                }
            }
        }
        throw Failure.noAnswer("written as " + written.topic() + "@" + written.offset() + ", but not answered within "
                + patience.toSeconds() + " s. The request stays on the log, and the cluster answers it when it makes "
                + "decisions again. Run './holdfast status' to see the cause, or './holdfast events --follow' to wait for the answer");
    }

    /**
     * What the log says to a request.
     *
     * @param id the request's id; the place of its record, for settings
     * @param target guest or node it was about, or {@code cluster}
     * @param text what will happen, or why not
     */
    public record Answer(String id, String target, boolean accepted, String text) {

        /** @throws RequestRefused unless it is accepted */
        public Answer orRefused() {
            if (!accepted) {
                throw new RequestRefused(this);
            }
            return this;
        }

        /** For a step whose answer is not the result. @throws Failure unless it is accepted */
        public Answer orFailed() {
            if (!accepted) {
                throw Failure.failed("refused: " + text);
            }
            return this;
        }

        public Answer withText(String other) {
            return new Answer(id, target, accepted, other);
        }
    }
}
