package dev.holdfast.encoding.input;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.signature.SignedRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Verifies, once, what a node is said to have written, before it is journalled. A refusal becomes part of the line: a
 * replay takes it from there, since a signature takes much longer to verify than an input to fold; an audit can verify the
 * signature, which the line keeps as well.
 */
public final class SignatureGate {

    private final Codecs codecs;
    private ClusterSettings known;
    private Authorship authorship;

    public SignatureGate(Codecs codecs) {
        this.codecs = codecs;
    }

    /**
     * The record as it is to be journalled.
     *
     * @param settings in force; null if there are none yet
     */
    public Consumed pass(Consumed record, ClusterSettings settings) {
        if (!SignedRecord.isOn(record.at().topic())) {
            return record;
        }
        byte[] signature = record.headers().get(SignedRecord.HEADER);
        boolean isSigned = settings != null && settings.areRecordsSigned();
        Map<String, byte[]> headers = new HashMap<>(record.headers());
        if (!isSigned || signature != null && signature.length != SignedRecord.LENGTH) {
            headers.remove(SignedRecord.HEADER);
        }
        Consumed kept = record.with(headers);
        if (isSigned && authorship(settings).of(kept) instanceof Authorship.Author.Impostor impostor) {
            return kept.with(KeptHeaders.REFUSED_SIGNATURE, impostor.reason());
        }
        return kept;
    }

    private Authorship authorship(ClusterSettings settings) {
        if (!settings.equals(known)) {
            known = settings;
            authorship = new Authorship(codecs, settings);
        }
        return authorship;
    }
}
