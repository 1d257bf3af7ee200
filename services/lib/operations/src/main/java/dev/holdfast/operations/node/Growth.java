package dev.holdfast.operations.node;

import dev.holdfast.core.decide.membership.GrowthRule;
import dev.holdfast.core.health.PlanProgress;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.plan.GrowthStep;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.plan.PlannedWork;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.VoterCertificates;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.NullMarked;

/** Takes the {@link GrowthStep steps} by which a cluster with one voter gets three. Its guests run on. */
@NullMarked
public final class Growth {

    /** The reason of its disarming. A cluster that a person has disarmed is not armed here. */
    private static final String WHY = "the cluster grows to three voters";

    private static final Duration DISARMED_FOR = Duration.ofHours(1);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final OperationContext context;
    private boolean areCertified;
    private String said = "";

    /** The context has the administrator's access. */
    public Growth(OperationContext context) {
        this.context = context.because(WHY);
        this.areCertified = !context.config().secure();
    }

    /**
     * Returns once three voters hold the log, and the cluster is armed.
     *
     * @throws Failure if that takes longer; the nodes go on by themselves, and another run finishes it
     */
    public void run(Duration within) {
        long begun = System.nanoTime();
        while (!takeStep()) {
            if (System.nanoTime() - begun > within.toNanos()) {
                throw Failure.noAnswer("the growth is not finished: " + said + ". Run './holdfast cluster grow' again");
            }
            Waiting.pause(POLL);
        }
    }

    /** Whether all is done. The log stands still while the first voter restarts its process. */
    private boolean takeStep() {
        try {
            ClusterState state = new StateReader(context.access()).state();
            boolean isDisarmed = state.settings().disarmed()
                    && (state.isAlone() || state.plans().disarming().why().equals(WHY));
            GrowthStep step = GrowthStep.next(
                    new GrowthStep.Facts(state.isAlone(), areCertified, isDisarmed, !state.isAlone() && isLogCopied()));
            if (!state.isAlone() || isReady(state)) {
                take(step, state.settings());
            }
            return step == GrowthStep.DONE;
        } catch (Failure failure) {
            if (failure.exitCode() != ExitCode.NO_ANSWER) {
                throw failure;
            }
            say("waiting for the log");
            return false;
        }
    }

    private boolean isReady(ClusterState state) {
        Reason obstacle = GrowthRule.obstacle(state);
        if (obstacle != null && state.settings().nodes().size() != GrowthRule.VOTERS) {
            throw Failure.failed(obstacle.text());
        }
        List<String> behind = PlanProgress.awaited(state);
        if (obstacle != null || !behind.isEmpty()) {
            say(obstacle != null ? obstacle.text() : "waiting for " + String.join(", ", behind));
        }
        return obstacle == null && behind.isEmpty();
    }

    private void take(GrowthStep step, ClusterSettings settings) {
        switch (step) {
            case CERTIFY -> {
                new VoterCertificates(new AccessLog(context)).issue();
                areCertified = true;
            }
            case DISARM -> {
                say("disarming the cluster, so that its guests run on while the nodes restart their processes");
                new PlannedWork(context).disarm(DISARMED_FOR);
            }
            case CHANGE_VOTERS -> {
                say("the voters are " + String.join(", ", settings.nodes()) + " from now on");
                context.operator().change(settings.grown(context.who(), WHY)).orRefused();
            }
            case COPY_LOG -> say("waiting until each voter holds the log");
            case ARM -> {
                say("arming the cluster");
                new PlannedWork(context).arm();
            }
            case DONE -> {
                if (settings.disarmed()) {
                    say("warning: a person has disarmed the cluster, so nothing fails over until './holdfast arm'");
                }
            }
        }
    }

    private boolean isLogCopied() {
        try {
            Admin admin = context.access().admin();
            var names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
            return admin.describeMetadataQuorum().quorumInfo().get().voters().size() >= GrowthRule.VOTERS
                    && admin.describeTopics(names).allTopicNames().get().values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .allMatch(partition -> partition.isr().size() >= GrowthRule.VOTERS);
        } catch (ExecutionException | KafkaException notYet) {
            return false;
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    private void say(String line) {
        if (!line.equals(said)) {
            said = line;
            context.say(line);
        }
    }
}
