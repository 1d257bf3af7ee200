package dev.holdfast.operations.audit;

import dev.holdfast.audit.check.Audit;
import dev.holdfast.audit.check.AuditResult;
import dev.holdfast.audit.check.NodeSignatures;
import dev.holdfast.audit.check.Signature;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;

/** Checks that a journal is what was written; then signs it, or keeps a copy. */
public record JournalAudit(JournalSource source, ProgressListener progress) {

    /** The copy of a sound journal, and the entries that it has. */
    public record Imported(Path file, String cluster, long entries, long first, long last) {}

    /**
     * @param signatures a file that {@link #sign} has filled, with its public key; both may be null
     * @param nodesFrom from when the signatures of nodes are verified
     */
    public AuditResult check(Path signatures, Path key, Instant nodesFrom) {
        try {
            List<Signature> signed = signatures == null ? List.of() : signed(signatures, key);
            return run(source.values(), signed, source.nodeSignatures(nodesFrom));
        } catch (UncheckedIOException spoilt) {
            throw Failure.failed(spoilt.getCause().getMessage(), spoilt);
        }
    }

    /** Signs the last entry. @throws Failure if the journal is empty or not sound */
    public Signature sign(PrivateKey key) {
        Last last = new Last(source.values());
        AuditResult result = run(last, List.of(), NodeSignatures.unverified(source.codecs(), "'audit' verifies them"));
        if (!result.isOk()) {
            throw Failure.failed("not signed: " + result.reason());
        }
        if (result.entries() == 0) {
            throw Failure.failed("not signed: the journal is empty");
        }
        String hash = Chain.text(Chain.of(last.value));
        return Signature.by(
                key, source.cluster(), result.to(), hash, Instant.now().truncatedTo(ChronoUnit.SECONDS));
    }

    /** Checks an exported journal, and copies it into the data folder. */
    public static Imported importFile(Path file, Path data, ProgressListener progress) {
        try (JournalSource source = JournalSource.of(file)) {
            AuditResult result = new JournalAudit(source, progress).check(null, null, Instant.MIN);
            if (!result.isOk()) {
                throw Failure.failed(file + " was changed: " + result.reason() + ". It was not imported");
            }
            long first = result.to() - result.entries() + 1;
            Path kept =
                    data.resolve("imported").resolve(source.cluster() + "-" + first + "-" + result.to() + ".journal");
            copy(file, kept);
            return new Imported(kept, source.cluster(), result.entries(), first, result.to());
        }
    }

    private static void copy(Path file, Path kept) {
        try {
            Files.createDirectories(kept.getParent());
            Files.copy(file, kept);
        } catch (FileAlreadyExistsException e) {
            throw Failure.failed(kept + " already exists");
        } catch (IOException e) {
            throw Failure.failed("the file could not be copied to " + kept + ": " + e.getMessage(), e);
        }
    }

    private AuditResult run(Iterator<byte[]> values, List<Signature> signed, NodeSignatures nodes) {
        ProgressListener.Pass pass = progress.pass("checked", source.bounds());
        AuditResult result = new Audit(source.codecs(), source.bounds(), signed, nodes).run(values, pass::at);
        pass.end(result.entries());
        return result;
    }

    private List<Signature> signed(Path signatures, Path key) {
        String cluster = source.cluster();
        PublicKey by = Keys.publicKey(key);
        List<Signature> all = SignatureFile.read(signatures);
        for (Signature each : all) {
            if (!each.cluster().equals(cluster)) {
                throw Failure.badInput(signatures + ": entry " + each.entry() + " was signed for cluster '"
                        + each.cluster() + "', this is '" + cluster + "'");
            }
            if (!each.isBy(by)) {
                throw Failure.failed(
                        signatures + ": the signature of entry " + each.entry() + " was not made with the key " + key);
            }
        }
        return all;
    }

    /** Remembers the last value that went by. */
    private static final class Last implements Iterator<byte[]> {

        private final Iterator<byte[]> values;
        private byte[] value;

        Last(Iterator<byte[]> values) {
            this.values = values;
        }

        @Override
        public boolean hasNext() {
            return values.hasNext();
        }

        @Override
        public byte[] next() {
            value = values.next();
            return value;
        }
    }
}
