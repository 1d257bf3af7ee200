package dev.holdfast.audit.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.encoding.signature.SignedRecord;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whoever writes a journal anew, with all its hashes, still cannot say anything in a node's name. */
class NodeSignaturesTest {

    private static final CheckpointPlan SELDOM = CheckpointPlan.HOURLY;

    private final SignedJournal journal = new SignedJournal(SELDOM);

    private static AuditResult audit(List<byte[]> values) {
        return audit(values, NodeSignatures.since(Recorded.CODECS, Instant.MIN));
    }

    private static AuditResult audit(List<byte[]> values, NodeSignatures nodes) {
        return new Audit(Recorded.CODECS, Bounds.UNKNOWN, List.of(), nodes).run(values.iterator(), entries -> { });
    }

    @Test
    void whatEachNodeSignedIsVerified() {
        journal.beat(100);

        AuditResult result = audit(journal.values());

        assertThat(result.isOk()).as("%s", result).isTrue();
        assertThat(result.signedByNodes()).isEqualTo(300);
        assertThat(result.refusedRightly()).isZero();
    }

    @Test
    void whatWasRefusedIsVerifiedToBeOfSomebodyElse() {
        journal.beat(1);
        journal.beat("b", "a");
        journal.beat("b", null);
        journal.beat(1);

        AuditResult result = audit(journal.values());

        assertThat(result.isOk()).as("%s", result).isTrue();
        assertThat(result.signedByNodes()).isEqualTo(6);
        assertThat(result.refusedRightly()).isEqualTo(2);
    }

    @Test
    @Tag("long")
    void everyFlippedBitOfASignedRecordIsFoundThoughAllHashesAreRight() {
        journal.beat(2);
        List<byte[]> values = journal.values();
        int entry = indexOfLastBeat(values);
        JournalInput beat = input(values.get(entry));
        byte[] signature = beat.headers().get(SignedRecord.HEADER);

        assertThat(missed(values, entry, beat.key(), key -> with(beat, key, beat.value(), signature))).isZero();
        assertThat(missed(values, entry, beat.value(), value -> with(beat, beat.key(), value, signature))).isZero();
        assertThat(missed(values, entry, signature, flipped -> with(beat, beat.key(), beat.value(), flipped))).isZero();
    }

    /** How many flipped bits of a part are not found, or not located. */
    private static int missed(
            List<byte[]> values, int entry, byte[] part, Function<byte[], JournalInput> forged) {
        int missed = 0;
        for (int bit = 0; bit < Byte.SIZE * part.length; bit++) {
            byte[] flipped = part.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            missed += audit(rewritten(values, entry, forged.apply(flipped))).firstBad() == entry + 1 ? 0 : 1;
        }
        return missed;
    }

    @Test
    void aBeatThatAnotherNodeSignedIsFoundIfItCountedAsTheNodesOwn() {
        journal.beat(50);
        int forged = journal.values().size();
        journal.beat("b", "a");
        journal.beat(50);

        AuditResult result = audit(rewritten(journal.values(), forged, beat -> without(beat, "signature-refused")));

        assertThat(result.firstBad()).isEqualTo(forged + 1);
        assertThat(result.reason()).contains("was accepted as a record of b", "not by this node's key");
    }

    @Test
    void aMissingSignatureIsFound() {
        journal.beat(50);
        int last = indexOfLastBeat(journal.values());
        journal.beat(50);

        AuditResult result = audit(rewritten(journal.values(), last, beat -> without(beat, SignedRecord.HEADER)));

        assertThat(result.firstBad()).isEqualTo(last + 1);
        assertThat(result.reason()).contains("was accepted as a record of c", "it is not signed");
    }

    @Test
    void aBeatThatWasRefusedThoughItsNodeSignedItIsFound() {
        journal.beat(5);
        int last = indexOfLastBeat(journal.values());

        AuditResult result = audit(rewritten(journal.values(), last, beat -> {
            Map<String, byte[]> headers = new HashMap<>(beat.headers());
            headers.put("signature-refused", "it is not signed".getBytes(StandardCharsets.UTF_8));
            return with(beat, headers);
        }));

        assertThat(result.firstBad()).isEqualTo(last + 1);
        assertThat(result.reason()).contains("was refused as forged", "but c signed it");
    }

    @Test
    void aSignatureIsVerifiedByTheKeyThatWasNamedThen() {
        journal.beat(3);
        journal.renewKey("b");
        journal.beat(3);

        AuditResult result = audit(journal.values());

        assertThat(result.isOk()).as("%s", result).isTrue();
        assertThat(result.signedByNodes()).isEqualTo(18);
    }

    @Test
    void aJournalWithoutItsBeginningIsVerifiedFromTheFirstCheckpointOnAndSaysSo() {
        SignedJournal often = new SignedJournal(new CheckpointPlan(20, Duration.ofHours(1)));
        often.beat(20);

        AuditResult result = audit(often.values().subList(10, often.values().size()));

        assertThat(result.isOk()).as("%s", result).isTrue();
        assertThat(result.signedByNodes()).isPositive().isLessThan(60);
        assertThat(result.notes()).anySatisfy(note -> assertThat(note)
                .contains("heartbeats and reports precede the first settings or checkpoint"));
    }

    @Test
    void whatIsNotVerifiedIsCountedWithTheReason() {
        journal.beat(10);
        Instant later = input(journal.values().get(indexOfLastBeat(journal.values()))).recordedAt();

        assertThat(audit(Recorded.journal(3)).notes()).anySatisfy(note -> assertThat(note).contains("are not signed"));
        AuditResult part = audit(journal.values(), NodeSignatures.since(Recorded.CODECS, later));
        assertThat(part.signedByNodes()).isEqualTo(1);
        assertThat(part.notes())
                .contains("the signatures of 29 heartbeats and reports were not verified: they are from before " + later);
        assertThat(audit(journal.values(), NodeSignatures.unverified(Recorded.CODECS, "names are masked")).notes())
                .contains("the signatures of 30 heartbeats and reports were not verified: names are masked");
    }

    // ---- a forger who can compute hashes

    private static List<byte[]> rewritten(List<byte[]> values, int entry, UnaryOperator<JournalInput> change) {
        return rewritten(values, entry, change.apply(input(values.get(entry))));
    }

    private static List<byte[]> rewritten(List<byte[]> values, int entry, JournalInput forged) {
        List<byte[]> all = new ArrayList<>();
        byte[] chain = Chain.beginning();
        for (int i = 0; i < values.size(); i++) {
            byte[] value = i == entry
                    ? Recorded.CODECS.of(TopicCatalogue.AUDIT_JOURNAL).encode(forged)
                    : values.get(i).clone();
            chain = Chain.link(chain, value);
            all.add(value);
        }
        return all;
    }

    private static int indexOfLastBeat(List<byte[]> values) {
        int index = values.size() - 1;
        while (!(new JournalReader(Recorded.CODECS).read(values.get(index)) instanceof JournalReader.Line.Read(JournalInput _))) {
            index--;
        }
        return index;
    }

    private static JournalInput input(byte[] value) {
        return (JournalInput) ((JournalReader.Line.Read) new JournalReader(Recorded.CODECS).read(value)).entry();
    }

    private static JournalInput without(JournalInput input, String header) {
        Map<String, byte[]> headers = new HashMap<>(input.headers());
        assertThat(headers.remove(header)).isNotNull();
        return with(input, headers);
    }

    private static JournalInput with(JournalInput input, Map<String, byte[]> headers) {
        return new JournalInput(
                input.entry(), input.version(), input.at(), input.recordedAt(), input.key(), input.value(), headers, input.says());
    }

    private static JournalInput with(JournalInput input, byte[] key, byte[] value, byte[] signature) {
        return new JournalInput(
                input.entry(), input.version(), input.at(), input.recordedAt(), key, value,
                Map.of(SignedRecord.HEADER, signature), input.says());
    }
}
