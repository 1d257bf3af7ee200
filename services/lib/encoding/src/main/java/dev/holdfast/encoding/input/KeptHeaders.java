package dev.holdfast.encoding.input;

import dev.holdfast.encoding.signature.SignedRecord;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Which headers of a record the journal keeps: those that say what its value does not, who sent it and when. A beat says
 * that itself, and there are half a million of them a day: without their headers they take a third less. A signature is
 * kept: it cannot be made again.
 */
public final class KeptHeaders {

    /** Why a record is not of the node in whose name it speaks; only the decision maker adds it, to what it journals. */
    static final String REFUSED_SIGNATURE = "signature-refused";

    /** Why this record's schema could not be used; only the decision maker adds it, to what it journals. */
    static final String REFUSED_SCHEMA = "schema-refused";

    /** Why this record was refused as a whole; only the decision maker adds it, to what it journals. */
    static final String REFUSED_RECORD = "record-refused";

    private static final String PREFIX = "ce_";

    private KeptHeaders() {}

    /** Why the decision maker refused a record as not of the node in whose name it speaks; empty if it did not. */
    public static Optional<String> refusalOf(Consumed journalled) {
        return Optional.ofNullable(journalled.headers().get(REFUSED_SIGNATURE))
                .map(reason -> new String(reason, StandardCharsets.UTF_8));
    }

    /** Whether the journal keeps a header of that name, of a record of that topic. */
    public static boolean include(String topic, String header) {
        return header.startsWith(PREFIX) && !topic.equals(TopicCatalogue.NODE_HEARTBEATS.name())
                || header.equals(SignedRecord.HEADER) && SignedRecord.isOn(topic);
    }
}
