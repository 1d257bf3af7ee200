package dev.holdfast.cli.verb;

import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Parameters;

/** A command that asks one thing of the log about one guest. Whether there is such a guest is the log's to say. */
public abstract class GuestChange extends ChangingVerb {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    /** Asks. */
    protected abstract Operator.Answer ask(Operator operator, String guest);

    /** Says what it will cost, if it can cost anything. */
    protected void weigh(ClusterAccess access, String name) {}

    @Override
    public final Integer call() {
        try (ClusterAccess access = access()) {
            weigh(access, guest);
            return show(access, guest, ask(change.operator(access), guest));
        }
    }

    /** Returns the exit code. */
    protected int show(ClusterAccess access, String name, Operator.Answer answer) {
        return Change.show(screen(), answer);
    }
}
