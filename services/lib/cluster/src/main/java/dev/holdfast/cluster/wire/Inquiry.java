package dev.holdfast.cluster.wire;

import dev.holdfast.cluster.factor.HeldFactor;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/** What a client sends to the port for requests, one on each connection. It begins with the number of its format. */
public sealed interface Inquiry permits Submission, Inquiry.CodeLogin, Inquiry.FactorExchange {

    /** The only format that releases before 0.4 read. */
    int SUBMISSION = 1;

    int SUBMISSION_WITH_TICKET = 2;
    int CODE_LOGIN = 3;
    int FACTOR_EXCHANGE = 4;

    static Inquiry read(DataInputStream in) throws IOException {
        return switch (in.readInt()) {
            case SUBMISSION -> Submission.read(in, "");
            case SUBMISSION_WITH_TICKET -> Submission.read(in, Submission.text(in));
            case CODE_LOGIN -> new CodeLogin(Submission.text(in), Submission.text(in), Submission.text(in));
            case FACTOR_EXCHANGE -> new FactorExchange(HeldFactor.parse(in.readUTF()));
            default -> throw new IOException("the request is not in this release's format");
        };
    }

    void write(DataOutputStream out) throws IOException;

    /** Asks for a ticket. The answer is an {@link Admission}. */
    record CodeLogin(String user, String password, String code) implements Inquiry {
        @Override
        public void write(DataOutputStream out) throws IOException {
            out.writeInt(CODE_LOGIN);
            for (String text : List.of(user, password, code)) {
                out.writeUTF(text);
            }
            out.flush();
        }

        @Override
        public String toString() {
            return "login of " + user;
        }
    }

    /** From a voter or the administrator: factors to merge. The answer is {@link VoterFactors}. */
    record FactorExchange(List<HeldFactor> factors) implements Inquiry {
        @Override
        public void write(DataOutputStream out) throws IOException {
            out.writeInt(FACTOR_EXCHANGE);
            out.writeUTF(HeldFactor.text(factors));
            out.flush();
        }
    }
}
