package dev.holdfast.cluster.wire;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Hands a record, or a code, to the first voter that answers. */
public final class RequestClient {

    private static final Duration ANSWER_WITHIN = Submission.ASK_WITHIN.plus(Submission.WRITE_WITHIN);

    private final ClusterConfig cluster;
    private final Credentials credentials;
    private final String ticket;
    private final VoterCall call;

    public RequestClient(ClusterConfig cluster, Credentials credentials) {
        this(cluster, credentials, "");
    }

    /** @param ticket empty without a second factor */
    public RequestClient(ClusterConfig cluster, Credentials credentials, String ticket) {
        this.cluster = cluster;
        this.credentials = credentials;
        this.ticket = ticket;
        this.call = new VoterCall(new PeerTls(credentials), cluster::addressOf);
    }

    public Outcome submit(ProducerRecord<byte[], byte[]> record) {
        String key = new String(record.key(), StandardCharsets.UTF_8);
        byte[] value = Objects.requireNonNullElse(record.value(), new byte[0]);
        Submission asked = credentials instanceof Credentials.NameAndPassword person
                ? new Submission(person.user(), person.password(), ticket, record.topic(), key, value)
                : new Submission("", "", "", record.topic(), key, value);
        List<String> reasons = new ArrayList<>();
        List<Outcome> outOfTime = new ArrayList<>();
        boolean mayBeWritten = false;
        for (String voter : cluster.voters()) {
            try {
                Outcome outcome = call.ask(voter, asked, ANSWER_WITHIN, Outcome::read);
                if (outcome instanceof Outcome.Unknown(String reason)) {
                    reasons.add(voter + ": " + reason);
                    mayBeWritten = true;
                } else if (outcome instanceof Outcome.OutOfTime) {
                    outOfTime.add(outcome);
                } else {
                    return outcome;
                }
            } catch (IOException failed) {
                reasons.add(voter + ": " + VoterCall.reasonOf(failed));
                mayBeWritten |= !(failed instanceof VoterCall.NotSent);
            }
        }
        return outOfTime.isEmpty() || mayBeWritten ? new Outcome.Unknown(String.join("; ", reasons)) : outOfTime.getFirst();
    }

    /** Trades the password and a code for a ticket. One voter is enough. */
    public Admission logIn(String code) {
        if (!(credentials instanceof Credentials.NameAndPassword person)) {
            return new Admission.NotNeeded();
        }
        // No code is as long as that, and the wire takes no text of any length.
        Inquiry asked = new Inquiry.CodeLogin(person.user(), person.password(), code.substring(0, Math.min(code.length(), 100)));
        List<String> reasons = new ArrayList<>();
        for (String voter : cluster.voters()) {
            try {
                Admission answer = call.ask(voter, asked, ANSWER_WITHIN, Admission::read);
                if (!(answer instanceof Admission.Unknown(String reason))) {
                    return answer;
                }
                reasons.add(voter + ": " + reason);
            } catch (IOException failed) {
                reasons.add(voter + ": " + VoterCall.reasonOf(failed));
            }
        }
        return new Admission.Unknown(String.join("; ", reasons));
    }
}
