package dev.holdfast.operations;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * What a use case works with. The caller opens and closes the operator's access.
 *
 * @param operator asks the cluster in the person's name
 * @param connect opens one more access to the same cluster
 * @param data the cluster's folder on this machine
 */
public record OperationContext(
        Operator operator, Supplier<ClusterAccess> connect, Path data, ProgressListener progress) {

    public ClusterAccess access() {
        return operator.access();
    }

    public ClusterConfig config() {
        return access().cluster();
    }

    public ClusterFolder folder() {
        return new ClusterFolder(data);
    }

    /** The caller closes it. */
    public JournalSource journal() {
        return JournalSource.of(connect.get(), config().name());
    }

    public String who() {
        return operator.who();
    }

    public String why() {
        return operator.why();
    }

    public Duration patience() {
        return operator.patience();
    }

    /** The same, with another reason for the log. */
    public OperationContext because(String reason) {
        return new OperationContext(new Operator(access(), who(), reason, patience()), connect, data, progress);
    }

    public void say(String sentence) {
        progress.accept(sentence);
    }
}
