package dev.holdfast.cluster.wire;

import dev.holdfast.cluster.factor.HeldFactor;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The factors that a voter held before an exchange, and its clock. */
public record VoterFactors(Instant clock, List<HeldFactor> factors) {

    static VoterFactors read(DataInputStream in) throws IOException {
        return new VoterFactors(Instant.ofEpochMilli(in.readLong()), HeldFactor.parse(in.readUTF()));
    }

    /** All that these voters know together, by id. */
    public static Map<String, HeldFactor> merged(Collection<VoterFactors> voters) {
        return HeldFactor.merged(voters.stream().flatMap(voter -> voter.factors.stream()));
    }

    public void write(DataOutputStream out) throws IOException {
        out.writeLong(clock.toEpochMilli());
        out.writeUTF(HeldFactor.text(factors));
        out.flush();
    }
}
