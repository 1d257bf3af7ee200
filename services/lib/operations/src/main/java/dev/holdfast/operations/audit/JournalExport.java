package dev.holdfast.operations.audit;

import dev.holdfast.audit.file.JournalFileWriter;
import dev.holdfast.audit.file.Mask;
import dev.holdfast.audit.file.MaskedJournal;
import dev.holdfast.audit.file.Slice;
import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.audit.replay.ReplayResult;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Iterator;
import java.util.Map;

/**
 * Writes a slice of a journal to one file.
 *
 * @param begin {@link Instant#MIN} for the whole journal
 */
public record JournalExport(JournalSource source, Instant begin, Instant end, ProgressListener progress) {

    /** What the file holds. The names are those of guests, each with what stands for it there. */
    public record Result(
            long entries, long first, long last, long bytes, Map<String, String> names, boolean masksPasswords) {}

    /** @param target must not exist */
    public Result write(Path target, boolean maskNames, boolean withPasswords) {
        try {
            Slice slice = Slice.find(source.codecs(), values(), begin, end);
            if (slice.first() == 0) {
                throw Failure.failed(
                        "there is nothing to export: the journal is empty, or no checkpoint of it is kept");
            }
            Mask mask = maskNames ? maskFor(slice) : null;
            boolean masksPasswords =
                    !withPasswords && MaskedJournal.hasPasswords(source.codecs(), values(), slice.last());
            if (masksPasswords) {
                mask = maskNames ? mask.andPasswords() : Mask.ofPasswords();
            }
            long written = write(target, slice, mask, maskNames, masksPasswords);
            if (maskNames) {
                requireSound(target, slice);
            }
            Map<String, String> names = mask == null ? Map.of() : mask.names();
            return new Result(written, slice.first(), slice.last(), Files.size(target), names, masksPasswords);
        } catch (IOException e) {
            throw Failure.failed(e.getMessage(), e);
        }
    }

    private Iterator<byte[]> values() {
        return begin.equals(Instant.MIN) ? source.values() : source.valuesFrom(begin);
    }

    private static Mask maskFor(Slice slice) {
        try {
            return Mask.of(slice.guests(), slice.nodes());
        } catch (IllegalArgumentException e) {
            throw Failure.failed("--mask-names: " + e.getMessage());
        }
    }

    private long write(Path target, Slice slice, Mask names, boolean mask, boolean masksPasswords) throws IOException {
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
            ProgressListener.Pass bar = progress.pass("written", source.bounds());
            JournalReader reader = new JournalReader(source.codecs());
            Iterator<byte[]> values = values();
            while (values.hasNext()) {
                byte[] value = values.next();
                long entry = reader.read(value) instanceof JournalReader.Line.Read read
                        ? read.entry().entry()
                        : -1;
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
            throw Failure.failed(
                    damaged.getMessage() + ". Export it as it is: --with-passwords, and no --mask-names", damaged);
        }
    }

    /** A name that is also a word of ours would change what is decided. */
    private static void requireSound(Path target, Slice slice) throws IOException {
        try (JournalSource masked = JournalSource.of(target)) {
            ReplayResult result = new Replay(masked.codecs()).run(masked.values());
            if (!result.isSound()) {
                Files.delete(target);
                throw Failure.failed("--mask-names: masking changes the decisions. One of these guest names is "
                        + "probably also a word in a stored text: " + String.join(", ", slice.guests())
                        + ". Nothing was written");
            }
        }
    }
}
