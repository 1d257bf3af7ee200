package dev.holdfast.cli.audit;

import dev.holdfast.audit.file.JournalFileWriter;
import dev.holdfast.audit.file.Mask;
import dev.holdfast.audit.file.MaskedJournal;
import dev.holdfast.audit.file.Slice;
import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.audit.replay.ReplayResult;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Iterator;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A slice of the journal as one file: the support bundle. */
@Command(
        name = "export",
        description = {
            "Write the journal, or a part of it, to one file.",
            "The file is an Avro container. replay, audit, why, timeline, receipt and what-if read it with "
                    + "--file, without a cluster. With --from the file starts at the last checkpoint before that time.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast export all.journal",
            "  ./holdfast export incident.journal --from 2h --mask-names",
        })
public final class ExportCommand extends Verb implements TopCommand {

    @Mixin
    private JournalOption journal;

    @Parameters(paramLabel = "FILE", description = "File to create. It must not exist.")
    private Path target;

    @Option(names = "--from", paramLabel = "WHEN", description = "Start at this time, or this long ago (1h).")
    private String from;

    @Option(names = "--to", paramLabel = "WHEN", description = "End at this time, or this long ago (1h).")
    private String to;

    @Option(
            names = "--mask-names",
            description = "Replace guest names with guest-001, guest-002 and so on. The file gets its own hash chain. "
                    + "The rest of commands, environments and operators' texts stays readable.")
    private boolean mask;

    @Option(
            names = "--with-passwords",
            description = "Do not mask the passwords in specifications. The file then keeps the cluster's own hashes.")
    private boolean withPasswords;

    private boolean masksPasswords;

    @Override
    public Integer call() {
        Instant now = Instant.now();
        Instant begin = from == null ? Instant.MIN : Since.parse("--from", from, now);
        Instant end = to == null ? Instant.MAX : Since.parse("--to", to, now);
        if (end.isBefore(begin)) {
            throw Failure.badInput("--to " + to + " is before --from " + from);
        }
        try (JournalSource source = journal.open(this)) {
            Slice slice = Slice.find(
                    source.codecs(), from == null ? source.values() : source.valuesFrom(begin), begin, end);
            if (slice.first() == 0) {
                throw Failure.failed("there is nothing to export: the journal is empty, or no checkpoint of it is kept");
            }
            Mask names = mask ? maskFor(slice) : null;
            masksPasswords = !withPasswords
                    && MaskedJournal.hasPasswords(source.codecs(), from == null ? source.values() : source.valuesFrom(begin), slice.last());
            if (masksPasswords) {
                names = mask ? names.andPasswords() : Mask.ofPasswords();
            }
            long written = write(source, slice, names, begin);
            if (mask) {
                requireSound(slice, written);
            }
            show(slice, written, names);
            return ExitCode.OK;
        } catch (IOException e) {
            throw Failure.failed(e.getMessage(), e);
        }
    }

    private static Mask maskFor(Slice slice) {
        try {
            return Mask.of(slice.guests(), slice.nodes());
        } catch (IllegalArgumentException e) {
            throw Failure.failed("--mask-names: " + e.getMessage());
        }
    }

    private long write(JournalSource source, Slice slice, Mask names, Instant begin) throws IOException {
        String before = names == null ? slice.before() : Chain.text(Chain.beginning());
        try (JournalFileWriter file =
                new JournalFileWriter(target, source.cluster(), before, mask, source.registered())) {
            if (masksPasswords) {
                file.passwordsAreMasked();
            }
            MaskedJournal.Sink sink = file::add;
            if (names != null) {
                MaskedJournal masked = new MaskedJournal(names, source.codecs(), file::add).following(slice.before());
                sink = value -> add(masked, value);
            }
            ProgressBar bar = new ProgressBar(screen(), "written", source.bounds());
            JournalReader reader = new JournalReader(source.codecs());
            Iterator<byte[]> values = from == null ? source.values() : source.valuesFrom(begin);
            while (values.hasNext()) {
                byte[] value = values.next();
                long entry = reader.read(value) instanceof JournalReader.Line.Read read ? read.entry().entry() : -1;
                if (entry > slice.last()) {
                    break;
                }
                if (entry >= slice.first() || entry < 0 && file.written() > 0) {
                    sink.add(value);
                    bar.at(file.written());
                }
            }
            file.complete(slice.last());
            bar.end(file.written());
            return file.written();
        }
    }

    private static void add(MaskedJournal masked, byte[] value) throws IOException {
        try {
            masked.add(value);
        } catch (IllegalArgumentException damaged) {
            throw Failure.failed(damaged.getMessage() + ". Export it as it is: --with-passwords, and no --mask-names", damaged);
        }
    }

    /** A name that is also a word of ours would change what is decided. */
    private void requireSound(Slice slice, long written) throws IOException {
        try (JournalSource masked = JournalSource.of(target)) {
            ReplayResult result = new Replay(masked.codecs()).run(masked.values());
            if (!result.isSound()) {
                Files.delete(target);
                throw Failure.failed("--mask-names: masking changes the decisions. One of these guest names is "
                        + "probably also a word in a stored text: " + String.join(", ", slice.guests()) + ". Nothing was written");
            }
        }
    }

    private void show(Slice slice, long written, Mask names) throws IOException {
        long bytes = Files.size(target);
        Map<String, String> masked = names == null ? Map.of() : names.names();
        masked.forEach((name, shown) -> screen().progress(shown + " stands for " + name));
        if (masksPasswords) {
            screen().progress("note: passwords are masked, so the file has its own hashes; --with-passwords keeps the cluster's");
        }
        screen().result(
                written + " entries, " + slice.first() + " to " + slice.last() + ", " + Size.of(bytes) + ", in " + target,
                Fields.of("file", target.toString())
                        .and("entries", written)
                        .and("first", slice.first())
                        .and("last", slice.last())
                        .and("bytes", bytes)
                        .and("masked", mask)
                        .and("passwordsMasked", masksPasswords));
    }
}
