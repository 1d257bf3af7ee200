package dev.holdfast.cli.trouble;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.trouble.SubjectName;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.time.Instant;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command about the claim of one subject. */
abstract class TroubleChange extends Verb {

    @Parameters(
            paramLabel = "SUBJECT",
            description = "A node, a guest, or 'cluster'. Write node/NAME or guest/NAME if both have that name.")
    private String subject;

    @Mixin
    private Change change;

    abstract OperatorCommand.Request requestFor(Subject about);

    @Override
    public final Integer call() {
        try (ClusterAccess access = access()) {
            Subject about = SubjectName.find(TroubleList.state(new StateReader(access)), subject);
            OperatorCommand.Request request = requestFor(about);
            OperatorCommand sample = new OperatorCommand("", "", "", Instant.EPOCH, request);
            if (!access.codecs().of(TopicCatalogue.OPERATOR_COMMANDS).carriesAllOf(sample)) {
                throw Failure.failed("claims need the schemas of this release, but the cluster still uses older ones. "
                        + "When all nodes run this release, run './holdfast schemas register'");
            }
            return Change.show(screen(), change.operator(access).ask(request));
        }
    }
}
