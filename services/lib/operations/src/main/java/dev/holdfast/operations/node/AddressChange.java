package dev.holdfast.operations.node;

import dev.holdfast.cluster.names.NodeNames;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.plan.PlannedWork;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.NodeHttp;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartitionInfo;

/** Moves one node to another address while the cluster runs. After an interruption the same steps go on where it stopped. */
public record AddressChange(OperationContext context, String node, String address) {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    /** An address that was just added needs a heartbeat to reach the log. */
    private static final Duration REPORTED_WITHIN = Duration.ofSeconds(5);

    /**
     * Drains the node and puts the address on the log.
     *
     * @param weigh refuses the restart if it would end guests
     * @throws RequestRefused if the cluster refuses the address
     */
    public void file( Duration within, Consumer<Plan> weigh) {
        ClusterState state = state();
        if (address.equals(state.settings().addresses().get(node))) {
            return;
        }
        if (!context.operator().canSet(next(state))) {
            throw Failure.failed("the cluster still uses the schemas of the previous release, which cannot change an address. "
                    + "Upgrade all nodes, run 'holdfast schemas register', then repeat the command");
        }
        PlannedWork.requireArmed(state);
        requireUnused(state);
        if (state.node(node).isLive()) {
            requireOnItsMachine();
            if (!servesThere()) {
                warnOfRoutes(state);
                await(this::notReady, within, "Nothing was changed: a node moves only while all nodes are live and in sync");
                var drain = new OperatorCommand.ShutdownNode(node, ShutdownPolicy.FAILOVER, false);
                weigh.accept(Plan.restart(drain));
                new Drain(context.operator(), context.progress()).run(drain, within);
                awaitGuests(state, within);
            }
        }
        context.operator().change(next(state())).orRefused();
    }

    /** Returns when the node serves on its new address and has caught up with the log. */
    public void awaitArrival(Duration within) {
        NodeNames.use(context.config().at(Map.of(node, address)));
        await(() -> servesThere() ? behind(List.of(node)) : Optional.of(node + " does not serve at " + address + " yet"), within,
                "The new address is recorded in the log. Check routes and firewalls. If " + node + " was off or cut off, run on its "
                        + "host: "
                        + "holdfast node address " + node + " " + address + " --local; systemctl restart holdfast@" + node);
    }

    private ClusterSettings next(ClusterState state) {
        return state.settings().nextWithAddress(node, address, context.who(), context.why());
    }

    private void requireUnused(ClusterState state) {
        state.guests().values().stream()
                .filter(guest -> guest.spec().network() != null && address.equals(guest.spec().address()))
                .findFirst()
                .ifPresent(guest -> {
                    throw Failure.badInput("address '" + address + "' belongs to guest " + guest.name() + ". "
                            + "Give " + node + " its own address");
                });
    }

    private void requireOnItsMachine() {
        boolean isThere = address.startsWith("127.") || Waiting.until(
                () -> state().node(node).interfaces().stream().anyMatch(each -> each.has(address)), REPORTED_WITHIN, BETWEEN_LOOKS);
        if (!isThere && state().node(node).interfaces().isEmpty()) {
            throw Failure.failed(node + " has not reported its interfaces yet. This takes a few minutes after 'schemas register'. "
                    + "Try again later");
        }
        if (!isThere) {
            throw Failure.failed("the host of " + node + " does not have " + address + ". Add it there beside the old one ('ip address add "
                    + address + "/PREFIX dev INTERFACE', and in its network configuration). Nothing was changed");
        }
    }

    private void warnOfRoutes(ClusterState state) {
        state.nodes().values().stream()
                .filter(other -> other.isLive() && !other.name().equals(node))
                .filter(other -> other.interfaces().stream().noneMatch(each -> each.reaches(address)))
                .forEach(other -> context.say("warning: " + other.name() + " has no address in the network of " + address + ": it needs a route there"));
    }

    /** The node may be the one that decides: its restart must not hold up the guests that have just left it. */
    private void awaitGuests(ClusterState before, Duration within) {
        List<String> left = before.guests().values().stream().filter(guest -> guest.mayRunOn(node)).map(GuestState::name).toList();
        Waiting.until(() -> state().guests().values().stream()
                .noneMatch(guest -> left.contains(guest.name()) && guest.move() != null && guest.waiting() == null), within, BETWEEN_LOOKS);
    }

    private boolean servesThere() {
        try (NodeHttp http = new NodeHttp()) {
            return http.get(address, "/health").filter(answer -> answer.status() == 200).isPresent();
        }
    }

    /** A node that is off would not learn the address. */
    private Optional<String> notReady() {
        return behind(state().settings().nodes());
    }

    private Optional<String> behind(List<String> nodes) {
        ClusterState state = state();
        List<TopicPartitionInfo> partitions = partitions();
        for (String each : nodes) {
            if (!state.node(each).isLive()) {
                return Optional.of(each + " is not live");
            }
            if (context.config().isVoter(each) && partitions.stream().anyMatch(partition -> lacks(partition, context.config().idOf(each)))) {
                return Optional.of("the log on " + each + " is not in sync");
            }
        }
        return Optional.empty();
    }

    private static boolean lacks(TopicPartitionInfo partition, int broker) {
        return partition.replicas().stream().anyMatch(replica -> replica.id() == broker)
                && partition.isr().stream().noneMatch(replica -> replica.id() == broker);
    }

    private List<TopicPartitionInfo> partitions() {
        try {
            return context.access().admin().describeTopics(TopicCatalogue.ALL.stream().map(Topic::name).toList()).allTopicNames().get().values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .toList();
        } catch (ExecutionException failed) {
            throw Failure.noAnswer("cannot ask the brokers which nodes are in sync: " + failed.getCause().getMessage());
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    private ClusterState state() {
        return new StateReader(context.access()).stateWithSettings();
    }

    /** Says each new obstacle once. The log may not answer for a moment while a node restarts. */
    private void await(Supplier<Optional<String>> obstacle, Duration within, String remedy) {
        AtomicReference<String> last = new AtomicReference<>();
        boolean isOver = Waiting.until(() -> {
            Optional<String> now;
            try {
                now = obstacle.get();
            } catch (Failure | KafkaException noAnswer) {
                now = Optional.of(String.valueOf(noAnswer.getMessage()));
            }
            now.filter(text -> !text.equals(last.getAndSet(text))).ifPresent(text -> context.say("waiting: " + text));
            return now.isEmpty();
        }, within, BETWEEN_LOOKS);
        if (!isOver) {
            throw Failure.failed("after " + within.toSeconds() + " s: " + last.get() + ". " + remedy);
        }
    }
}
