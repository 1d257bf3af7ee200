package dev.holdfast.encoding.input;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Decoded;
import dev.holdfast.encoding.signature.RecordVerifier;
import dev.holdfast.encoding.signature.SignedRecord;
import java.util.Optional;

/** Whose word a record is, by the keys that the settings of a cluster name. Used by any number of threads. */
public final class Authorship {

    /** Whose word it is. */
    public sealed interface Author {

        /** That node's: its key signed the record. */
        record Node(String name) implements Author {}

        /** Not that node's, in whose name it speaks. */
        record Impostor(String node, String reason) implements Author {}

        /** Nobody's: what cannot be decoded speaks in no name, and is refused for that. */
        record Nobody() implements Author {}
    }

    private final Codecs codecs;
    private final RecordVerifier verifier;

    public Authorship(Codecs codecs, ClusterSettings settings) {
        this.codecs = codecs;
        this.verifier = new RecordVerifier(settings);
    }

    /**
     * Whose it is.
     *
     * @param record from a topic whose records are signed, with its signature among its headers
     */
    public Author of(Consumed record) {
        Optional<String> speaker = record.value() == null
                ? Optional.empty()
                : codecs.named(record.at().topic())
                        .map(codec -> codec.decode(record.value()))
                        .filter(Decoded.Value.class::isInstance)
                        .flatMap(decoded -> SignedRecord.writerOf(((Decoded.Value) decoded).body()));
        return speaker.map(node -> author(node, record)).orElseGet(Author.Nobody::new);
    }

    private Author author(String node, Consumed record) {
        return verifier
                .refusal(node, record.at().topic(), record.key(), record.value(), record.headers().get(SignedRecord.HEADER))
                .<Author>map(reason -> new Author.Impostor(node, reason))
                .orElseGet(() -> new Author.Node(node));
    }
}
