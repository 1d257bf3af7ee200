package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.TransferProgress;
import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.operations.guest.FollowedRun;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.PatientState;
import dev.holdfast.view.read.ClusterAccess;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** A request about one guest, whose effect a person at a terminal waits for. A script gets the cluster's answer at once. */
@NullMarked
abstract class FollowedChange extends GuestChange implements RunsOnNode {
    @Option(names = "--no-wait", description = "At a terminal, return as soon as the cluster has accepted the request.")
    private boolean returnsAtOnce;

    /** Returns what came of it. */
    abstract String await(FollowedRun run);

    @Override
    protected final int show(ClusterAccess access, String guest, Operator.Answer answer) {
        if (returnsAtOnce || !answer.accepted() || !isAtTerminal()) {
            return super.show(access, guest, answer);
        }
        Change.show(screen(), answer);
        String effect;
        try (TransferProgress progress = new TransferProgress(screen(), true)) {
            effect = await(new FollowedRun(PatientState.showing(access, progress), guest, progress));
        }
        return done(effect, Change.fields(answer));
    }
}
