package dev.holdfast.lab.demo;

import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadSettings;
import dev.holdfast.lab.roles.QuorumTask;
import dev.holdfast.lab.roles.Role;
import dev.holdfast.lab.roles.RoleReader;
import dev.holdfast.lab.roles.Roles;
import dev.holdfast.lab.roles.TopicLeaders;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import dev.holdfast.view.read.Occurrence.Decided;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * A cluster of three nodes on this host with the demo's guest on it. Whatever happens, {@link #close} leaves no
 * process behind.
 */
public final class DemoCluster implements AutoCloseable {

    private static final int NODES = 3;
    private static final Duration UP_WITHIN = Duration.ofMinutes(4);
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(2);
    private static final Duration REPLICATED_WITHIN = Duration.ofMinutes(2);
    private static final Duration WHOLE_WITHIN = Duration.ofMinutes(4);
    private static final Duration OPERATOR_PATIENCE = Duration.ofSeconds(20);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private final LocalCluster cluster;
    private final DemoSettings settings;
    private final DemoGuest guest;
    private final Narrator narrator;
    private final String address;
    private final ClusterAccess access;
    private final StateReader states;
    private final QuorumTask quorum;
    private final LogWatch log;
    private volatile Consumer<Decided> listener = decided -> { };
    private volatile boolean ending;
    private Runnable witness = () -> { };
    private int mostRowsPerSecond = Integer.MAX_VALUE;

    private DemoCluster(LocalCluster cluster, DemoSettings settings, Narrator narrator) {
        this.cluster = cluster;
        this.settings = settings;
        this.guest = settings.guest();
        this.narrator = narrator;
        this.address = cluster.config().net().prefix() + ".100.1";
        this.access = ClusterAccess.to(cluster.config(), cluster.folder());
        this.states = new StateReader(access);
        this.quorum = new QuorumTask(cluster);
        this.log = LogWatch.start(access, decided -> listener.accept(decided));
    }

    /**
     * Makes the cluster's data; nothing runs yet.
     *
     * @param pools where volumes are kept; empty for directories
     * @throws Failure if the folder holds anything already
     */
    static LocalCluster create(Path folder, DemoSettings settings, Optional<ZfsPools> pools) {
        String profile = settings.timing().isQuick() ? Timing.FAST.profile() : settings.profile();
        Blueprint plain = Blueprint.of(NODES, profile).secured(settings.secure());
        LocalCluster cluster = LocalCluster.create(folder, pools.map(made -> plain.on(made.dataset())).orElse(plain));
        // infra/ci/commits-beside runs this on the jars of an old release, which has no such setting.
        if (!Boolean.getBoolean("holdfast.comparing")) {
            cluster.nodes().forEach(node -> ConfigFile.ignoreDiskShare(node.folder().nodeYaml()));
        }
        return cluster;
    }

    /**
     * Starts the cluster and waits until it decides.
     *
     * @throws Failure naming what does not come up
     */
    static DemoCluster start(LocalCluster cluster, DemoSettings settings, Narrator narrator) {
        new BringUp(cluster, line -> narrator.say("  " + line)).run(UP_WITHIN);
        return new DemoCluster(cluster, settings, narrator);
    }

    /** Adds the guest, and waits until it answers and every other node holds a copy. */
    void addGuest() {
        guest.prepare(cluster);
        witness = guest.witness(evidence());
        Moment added = Moment.now();
        try {
            GuestSpec spec = guest.spec(address, evidence(), settings.interval());
            Operator.Answer answer = operator("the demo's guest")
                    .declare(settings.timing().isQuick() ? spec.with(GuestSpec::drill, DrillPolicy.PULL) : spec);
            if (!answer.accepted()) {
                throw Failure.failed("the cluster refused the guest: " + answer.text());
            }
        } catch (InvalidGuestSpec wrong) {
            throw Failure.badInput(wrong.getMessage());
        }
        if (!Waiting.until(() -> guestOn().size() == 1, ANSWERS_WITHIN, BETWEEN_LOOKS)) {
            throw Failure.failed(guest.name() + " does not answer after " + ANSWERS_WITHIN.toSeconds()
                    + " s. See the logs in " + cluster.folder().root());
        }
        narrator.say("  " + guest.name() + " answers on " + owner() + " at " + address + ":" + guest.port());
        awaitReplicas(added);
        narrator.say("  first replicas are on " + String.join(" and ", others(owner())));
        awaitWhole();
    }

    /** Waits until every node but the owner holds a snapshot taken after that moment. */
    void awaitReplicas(Moment since) {
        if (!Waiting.until(() -> replicatedSince(since), REPLICATED_WITHIN, BETWEEN_LOOKS)) {
            throw Failure.failed("no snapshot of " + guest.name() + " reached all nodes within "
                    + REPLICATED_WITHIN.toSeconds() + " s. See './holdfast events --data " + cluster.folder().root()
                    + "'");
        }
    }

    private boolean replicatedSince(Moment since) {
        Set<String> on = guestOn();
        return on.size() == 1 && (!isSynchronous() || state().flatMap(GuestState::completeMirror).isPresent())
                && others(on.iterator().next()).stream().allMatch(node -> log.replicaOn(node)
                .filter(snapshot -> on.contains(snapshot.owner()))
                .filter(snapshot -> snapshot.takenAt().compareTo(since.witness()) > 0)
                .isPresent());
    }

    /** Names of the demo's nodes. */
    static List<String> nodes() {
        return Blueprint.of(NODES, "default").nodes();
    }

    /** Where a node mounts or keeps what it set aside of the guest. */
    Path aside(String node, String branch) {
        return cluster.folder().node(node).volumes().resolve(guest.name()).resolve("aside").resolve(branch);
    }

    /** Switches the node on again and waits until the cluster is as it was: all joined, all copies back. */
    void restore(String node) {
        Moment begun = Moment.now();
        try {
            cluster.links().healAll();
        } catch (IOException gone) {
            throw Failure.failed("the links between the nodes do not answer: " + gone.getMessage(), gone);
        }
        startNode(node);
        new BringUp(cluster, line -> { }).await(List.of(node), UP_WITHIN);
        awaitReplicas(begun);
        awaitWhole();
        narrator.say("  %s is back, %.1f s after it was switched on: all replicas are complete again".formatted(
                node, (System.nanoTime() - begun.nanoTime()) / 1e9));
    }

    /** Waits until every replica of every topic is in sync, and every node could decide at once. */
    public void awaitWhole() {
        String[] missing = {""};
        if (!Waiting.until(() -> (missing[0] = notWhole()).isEmpty(), WHOLE_WITHIN, BETWEEN_LOOKS)) {
            throw Failure.failed("the cluster has not fully recovered after " + WHOLE_WITHIN.toSeconds() + " s: " + missing[0]);
        }
    }

    /** What is missing to a whole cluster; empty text if nothing is. */
    private String notWhole() {
        try {
            Set<String> behind = leaders().notInSync();
            if (!behind.isEmpty()) {
                return "replicas not in sync: " + String.join(", ", behind);
            }
        } catch (ExecutionException failed) {
            return "brokers do not answer: " + failed.getCause().getMessage();
        }
        return cluster.config().nodes().stream()
                .filter(node -> quorum.status(node).filter(QuorumTask.Status::caughtUp).isEmpty())
                .map(node -> "waiting for the standby quorum service on " + node)
                .findFirst()
                .orElse("");
    }

    private synchronized void startNode(String node) {
        if (ending) {
            throw Failure.failed("interrupted");
        }
        cluster.startNode(node);
    }

    /** The node on which the guest answers; empty if there is none. */
    Set<String> guestOn() {
        return state()
                .filter(state -> state.move() == null)
                .flatMap(state -> state.phase() instanceof GuestPhase.Running running && running.answering()
                        ? Optional.of(Set.of(running.runner().node()))
                        : Optional.empty())
                .orElse(Set.of());
    }

    /**
     * The node on which the guest answers.
     *
     * @throws Failure if it does not
     */
    String owner() {
        return guestOn().stream().findFirst()
                .orElseThrow(() -> Failure.failed(guest.name() + " does not answer"));
    }

    boolean isSynchronous() {
        return state().filter(state -> state.spec().replication().isSynchronous()).isPresent();
    }

    public Optional<GuestState> state() {
        return present().map(state -> state.guests().get(guest.name()));
    }

    Optional<ClusterState> present() {
        return states.read().map(PresentState::state);
    }

    /** The timing in force. */
    public Timing timing() {
        return present().orElseThrow(() -> Failure.failed("the state of the cluster cannot be read")).settings().timing();
    }

    List<String> others(String node) {
        return cluster.config().nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    /** Moves the guest to a node without a leading role, if there is one. Placement does the same once a cluster has been calm. */
    public void moveGuestFromRoles() {
        Roles roles = rolesNow();
        List<String> ordinary = nodes().stream().filter(node -> roles.heldBy(node).stream().allMatch(Role.GUEST::equals)).toList();
        if (!ordinary.isEmpty() && !ordinary.contains(owner())) {
            switchover(ordinary.getFirst());
            if (!Waiting.until(() -> guestOn().contains(ordinary.getFirst()), ANSWERS_WITHIN, BETWEEN_LOOKS)) {
                throw Failure.failed(guest.name() + " did not move to " + ordinary.getFirst());
            }
        }
    }

    /** The roles of that node in words. */
    public String rolesOf(String node) {
        List<String> words = rolesNow().heldBy(node).stream().map(Role::words).toList();
        return words.isEmpty() ? "nothing" : String.join(", ", words);
    }

    Roles rolesNow() {
        try {
            return roles().read();
        } catch (ExecutionException noAnswer) {
            throw Failure.noAnswer("cannot read the partition leaders from the brokers: " + noAnswer.getCause().getMessage());
        }
    }

    /** Has the guest moved without loss; returns once that is accepted. */
    void switchover(String to) {
        Operator.Answer answer =
                operator("to be with the other roles").ask(new OperatorCommand.Switchover(guest.name(), to));
        if (!answer.accepted()) {
            throw Failure.failed("the cluster refused the switchover: " + answer.text());
        }
    }

    public Operator operator(String why) {
        return new Operator(access, Host.userAndName(), why, OPERATOR_PATIENCE);
    }

    public LocalCluster local() {
        return cluster;
    }

    public ClusterAccess access() {
        return access;
    }

    /** From snapshot to snapshot. */
    Duration interval() {
        return settings.interval();
    }

    LogWatch log() {
        return log;
    }

    QuorumTask quorum() {
        return quorum;
    }

    TopicLeaders leaders() {
        return new TopicLeaders(access.admin(), cluster.config());
    }

    RoleReader roles() {
        return new RoleReader(cluster, leaders(), quorum, this::guestOn);
    }

    /** Tells whoever watches. */
    public void tell(String line) {
        narrator.say(line);
    }

    Narrator narrator() {
        return narrator;
    }

    public DemoGuest guest() {
        return guest;
    }

    /** Where the guests say when they run: outside all node folders. */
    public Path evidence() {
        return cluster.folder().root().resolve("evidence");
    }

    LoadSettings load(String run) {
        return guest.load(address, run).atMost(mostRowsPerSecond);
    }

    void limitLoad(int rowsPerSecond) {
        mostRowsPerSecond = rowsPerSecond;
    }

    /** Is told of each decision from now on, on a thread of its own. */
    void onDecision(Consumer<Decided> told) {
        listener = told;
    }

    /** Closes what this process has open; the cluster goes on. */
    @Override
    public void close() {
        synchronized (this) {
            ending = true;
        }
        witness.run();
        log.close();
        quorum.close();
        access.close();
    }

    /** Ends every process of the cluster. What is just being started is found by looking again. */
    static void endAll(LocalCluster cluster) {
        boolean interrupted = Thread.interrupted(); // Or every wait in here would end at once.
        int quiet = 0;
        while (quiet < 2) {
            boolean none = cluster.processes().isEmpty();
            cluster.killAll();
            quiet = none ? quiet + 1 : 0;
            Waiting.pause(BETWEEN_LOOKS);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
