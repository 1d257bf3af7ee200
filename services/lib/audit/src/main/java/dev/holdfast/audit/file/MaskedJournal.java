package dev.holdfast.audit.file;

import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry;
import dev.holdfast.core.event.JournalEntry.JournalCheckpoint;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Decoded;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.ValueCodec;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.encoding.journal.StateHash;
import dev.holdfast.encoding.signature.SignedRecord;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a journal again with other names, or without passwords. Every value changes, so that it gets a chain of its own: it still shows that
 * nothing was changed since, and no more that it is the cluster's.
 */
public final class MaskedJournal {

    /** Takes a value. */
    public interface Sink {
        void add(byte[] value) throws IOException;
    }

    private final Mask mask;
    private final Codecs codecs;
    private final JournalReader reader;
    private final ValueCodec journal;
    private final ValueCodec entities;
    private final Sink sink;
    private final List<JournalCheckpoint> parts = new ArrayList<>();
    private byte[] chain = Chain.beginning();
    private byte[] original;

    public MaskedJournal(Mask mask, Codecs codecs, Sink sink) {
        this.mask = mask;
        this.codecs = codecs;
        this.reader = new JournalReader(codecs);
        this.journal = codecs.of(TopicCatalogue.AUDIT_JOURNAL);
        this.entities = codecs.of(TopicCatalogue.CLUSTER_STATE);
        this.sink = sink;
    }

    /** Whether a specification in these values, up to that entry, holds a password. */
    public static boolean hasPasswords(Codecs codecs, Iterator<byte[]> values, long last) {
        MaskedJournal trial = new MaskedJournal(Mask.ofPasswords(), codecs, _ -> { });
        while (values.hasNext() && !trial.mask.hasMetPasswords()) {
            byte[] value = values.next();
            if (value != null && trial.reader.read(value) instanceof JournalReader.Line.Read(JournalEntry entry)) {
                if (entry.entry() > last) {
                    break;
                } else if (entry instanceof JournalInput input) {
                    trial.masked(input);
                } else if (entry instanceof JournalCheckpoint part) {
                    trial.masked(Optional.of(trial.entities), part.value());
                }
            }
        }
        return trial.mask.hasMetPasswords();
    }

    /** Has the original's chain checked from that hash on: a new chain must not hide that an entry was changed. */
    public MaskedJournal following(String before) {
        original = Chain.parse(before);
        return this;
    }

    /**
     * Writes a value again.
     *
     * @throws IllegalArgumentException if it cannot be read: what stands in it could not be masked
     */
    public void add(byte[] value) throws IOException {
        JournalReader.Line line = reader.read(value);
        if (original != null && line instanceof JournalReader.Line.Read(JournalEntry entry)) {
            if (!Chain.follows(original, value)) {
                throw new IllegalArgumentException("entry " + entry.entry() + " does not match its hash. Masking would hide that");
            }
            original = Chain.of(value);
        }
        switch (line) {
            case JournalReader.Line.Unreadable unreadable ->
                throw new IllegalArgumentException("an unreadable entry cannot be masked: " + unreadable.reason());
            case JournalReader.Line.Read(JournalInput input) -> write(masked(input));
            case JournalReader.Line.Read(JournalDecision decided) -> write(new JournalDecision(
                    decided.entry(), decided.version(), (Decision) mask.record(decided.decision())));
            case JournalReader.Line.Read(JournalCheckpoint part) -> checkpoint(part);
            case JournalReader.Line.Read(JournalEntry other) -> throw new IllegalStateException("no entry: " + other);
        }
    }

    private JournalInput masked(JournalInput stored) {
        JournalInput input = withoutRegistryLogin(stored);
        if (mask.names().isEmpty() && SignedRecord.isOn(input.at().topic())) {
            return input;
        }
        Map<String, byte[]> headers = new HashMap<>();
        input.headers().forEach((name, value) -> headers.put(name, mask.bytes(value)));
        // The keys of settings name no guest, even if one is called "rules".
        boolean isSetting = input.at().topic().equals(TopicCatalogue.CLUSTER_SETTINGS.name());
        return new JournalInput(
                input.entry(), input.version(), input.at(), input.recordedAt(), isSetting ? input.key() : mask.bytes(input.key()),
                masked(codecs.named(input.at().topic()), input.value()), headers, mask.text(input.says()));
    }

    /** Older releases stored the whole URL of a registry. Reading the record drops the login. */
    private JournalInput withoutRegistryLogin(JournalInput input) {
        ValueCodec settings = codecs.of(TopicCatalogue.CLUSTER_SETTINGS);
        if (input.at().topic().equals(TopicCatalogue.CLUSTER_SETTINGS.name())
                && input.value() != null
                && settings.decode(input.value()) instanceof Decoded.Value decoded
                && decoded.body() instanceof RegisteredSchemas schemas
                && mask.meetsPasswordIn(new String(input.value(), StandardCharsets.ISO_8859_1))) {
            return new JournalInput(
                    input.entry(), input.version(), input.at(), input.recordedAt(), input.key(), settings.encode(schemas),
                    input.headers(), RegisteredSchemas.withoutLogin(input.says()));
        }
        return input;
    }

    private byte[] masked(Optional<ValueCodec> codec, byte[] value) {
        if (value == null || codec.isEmpty() || !(codec.get().decode(value) instanceof Decoded.Value decoded)) {
            return value;
        }
        Record masked = mask.record(decoded.body());
        return masked.equals(decoded.body()) ? value : codec.get().encode(masked);
    }

    /** The hash over all parts stands in each of them. */
    private void checkpoint(JournalCheckpoint part) throws IOException {
        parts.add(new JournalCheckpoint(
                part.entry(), part.version(), part.part(), part.parts(), mask.text(part.key()),
                masked(Optional.of(entities), part.value()), part.stateHash()));
        if (part.part() < part.parts()) {
            return;
        }
        Map<String, byte[]> values = new LinkedHashMap<>();
        parts.forEach(each -> values.put(each.key(), each.value()));
        String hash = StateHash.of(values);
        for (JournalCheckpoint each : parts) {
            write(new JournalCheckpoint(
                    each.entry(), each.version(), each.part(), each.parts(), each.key(), each.value(), hash));
        }
        parts.clear();
    }

    private void write(JournalEntry entry) throws IOException {
        byte[] value = journal.encode((Record) entry);
        chain = Chain.link(chain, value);
        sink.add(value);
    }
}
