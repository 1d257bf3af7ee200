package dev.holdfast.operations.request;

/** The cluster has refused the request that a use case depends on. The caller shows the answer like any other. */
public final class RequestRefused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Operator.Answer answer;

    RequestRefused(Operator.Answer answer) {
        super("refused: " + answer.text());
        this.answer = answer;
    }

    public Operator.Answer answer() {
        return answer;
    }
}
