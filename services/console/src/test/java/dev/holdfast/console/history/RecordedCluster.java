package dev.holdfast.console.history;

import dev.holdfast.audit.file.JournalFileWriter;
import dev.holdfast.audit.fold.Past.Turn;
import dev.holdfast.audit.seek.JournalLog;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import dev.holdfast.simulator.world.Onlooker;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.GrowingJournal;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Occurrence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** A simulated cluster whose journal grows, and the past of it. */
final class RecordedCluster implements Readings, AutoCloseable {

    static final String NAME = "clinic";
    private static final Codecs CODECS = Codecs.derivingIds();

    final List<byte[]> values = new ArrayList<>();
    final ScriptedRun run = new ScriptedRun(Setting.of(List.of("a", "b", "c"), Timing.DEFAULT), new Recorder());
    final FoldQueue queue = new FoldQueue();
    final JournalPast past = new JournalPast(NAME, this::source, Growing::new, this, queue);

    /** Added to the console's clock. */
    Duration waited = Duration.ZERO;

    /** The reason that is given with each command. */
    String reason = "";

    boolean answers = true;
    List<Occurrence> events = List.of();
    int sourcesOpened;
    long recordsRead;

    private final Path folder;

    RecordedCluster(Path folder, GuestSpec... guests) {
        this.folder = folder;
        run.powerOnAll();
        for (GuestSpec guest : guests) {
            run.at(Duration.ofSeconds(5), new Action.Declare(guest));
        }
        pass(Duration.ofSeconds(25));
    }

    void then(Action action) {
        run.act(action);
        pass(Duration.ofSeconds(25));
    }

    void pass(Duration time) {
        run.runUntil(run.now().plus(time));
    }

    List<Turn> turns() {
        List<Turn> turns = new ArrayList<>();
        new dev.holdfast.audit.fold.Past(CODECS, values.iterator()).forEachRemaining(turns::add);
        return turns;
    }

    /** Looks until the work that the looks start is done. */
    Timeline settled(Scope scope) {
        for (int looks = 0; looks < 3; looks++) {
            past.timeline(scope);
            past.outages(scope);
            queue.ask(() -> null);
        }
        return past.timeline(scope);
    }

    @Override
    public Reading now() {
        Instant at = SimulatedJournal.BEGINNING.plus(run.now()).plus(waited);
        Overview overview = new Overview(
                run.state(), LastBeats.of(List.of()), waited, Duration.ZERO, Map.of(), Map.of(), List.of());
        return new Reading(at, overview, events, "");
    }

    JournalSource source() {
        failIfSilent();
        sourcesOpened++;
        Path file = folder.resolve(values.size() + ".journal");
        if (Files.notExists(file)) {
            try (JournalFileWriter writer =
                    new JournalFileWriter(file, NAME, Chain.text(Chain.beginning()), false, Optional.empty())) {
                for (byte[] value : values) {
                    writer.add(value);
                }
                writer.complete(values.size());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return JournalSource.of(file);
    }

    private void failIfSilent() {
        if (!answers) {
            throw Failure.noAnswer("the log does not answer");
        }
    }

    @Override
    public void close() {
        past.close();
    }

    private final class Recorder implements Onlooker {

        private final SimulatedJournal journal =
                new SimulatedJournal(CODECS, new CheckpointPlan(300, Duration.ofHours(1)), values::add);

        @Override
        public void committed(long nanos, List<Input> inputs) {
            journal.committed(nanos, inputs.stream().map(this::withReason).toList());
        }

        private Input withReason(Input input) {
            return input.body() instanceof OperatorCommand asked
                    ? new Input(
                            input.at(),
                            input.heartbeatLog(),
                            input.key(),
                            new OperatorCommand(asked.id(), asked.who(), reason, asked.at(), asked.request()))
                    : input;
        }
    }

    private final class Growing implements GrowingJournal, JournalLog {

        private long end;

        @Override
        public Codecs codecs() {
            return CODECS;
        }

        @Override
        public JournalLog now() {
            failIfSilent();
            end = values.size();
            return this;
        }

        @Override
        public long begin() {
            return 0;
        }

        @Override
        public long end() {
            return end;
        }

        @Override
        public List<Stored> read(long from, long to) {
            recordsRead += to - from;
            return LongStream.range(from, to)
                    .mapToObj(at -> new Stored(at, values.get((int) at)))
                    .toList();
        }

        @Override
        public void close() {}
    }
}
