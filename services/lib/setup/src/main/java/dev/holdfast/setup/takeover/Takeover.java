package dev.holdfast.setup.takeover;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.cluster.takeover.TakeoverNotice;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.node.disk.ReturnOrder;
import dev.holdfast.node.init.ClusterInit;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.takeover.GuestSuccession;
import dev.holdfast.operations.takeover.GuestTakeover;
import dev.holdfast.operations.takeover.OldHosts;
import dev.holdfast.operations.takeover.TakeoverOptions;
import dev.holdfast.operations.takeover.TakeoverPlanner;
import dev.holdfast.operations.takeover.VolumeTakeover;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.join.FileBundle;
import dev.holdfast.setup.join.NodeRenewal;
import dev.holdfast.setup.join.Startup;
import dev.holdfast.setup.join.Systemd;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.takeover.CopyPromotion;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.zfs.ZfsDriver;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.MissingVoters;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Makes this host's node a new cluster with one voter. Each step is durable, and a second run goes on after the last one that is done.
 *
 * <ol>
 *   <li>Stop the node, and check once more that the old hosts are silent.
 *   <li>Sign the notice. From here the node never runs in the old cluster again.
 *   <li>Promote the best copy of each guest.
 *   <li>Make a new log and authority, and put them in the place of the old ones.
 *   <li>Start the node. If the old hosts are still silent, serve the notice and declare the guests.
 * </ol>
 */
public final class Takeover {

    /** An old host that has booted meanwhile reads the notice within seconds, and is waited for. */
    private static final Duration OLD_HOSTS_STOP_WITHIN = Duration.ofSeconds(60);

    private final ClusterFolder cluster;
    private final NodeFolder folder;
    private final TakeoverFiles files;
    private final NodeConfig old;
    private final boolean isUnderWay;
    private final TakeoverOptions options;
    private final Consumer<String> progress;

    /** Reads how far an earlier run has come. */
    public Takeover(ClusterFolder cluster, NodeConfig present, TakeoverOptions asked, Consumer<String> progress)
            throws IOException {
        this.cluster = cluster;
        this.folder = cluster.node(present.node());
        this.files = new TakeoverFiles(folder);
        this.progress = progress;
        Optional<NodeConfig> begun = files.oldConfig();
        // What an earlier takeover has left means nothing once its cluster has grown.
        this.isUnderWay = begun.isPresent()
                && TakeoverNotice.prepared(folder).isPresent()
                && (begun.get().cluster().clusterId().equals(present.cluster().clusterId()) || isOnlyVoter(present));
        this.old = isUnderWay ? begun.orElseThrow() : present;
        this.options = isUnderWay ? files.options().and(asked) : asked;
    }

    private static boolean isOnlyVoter(NodeConfig node) {
        return node.isVoter() && node.cluster().isAlone();
    }

    /** Whether an earlier run has come so far that the old hosts may have heard of it, and has not finished. */
    public boolean isAnnounced() throws IOException {
        return isUnderWay
                && TakeoverNotice.stored(folder, old.cluster().clusterId()).isPresent();
    }

    /** Whether this node is the only voter of its cluster, with nothing left to do. */
    public boolean isNeedless() {
        return !isUnderWay && isOnlyVoter(old);
    }

    /** Changes nothing. */
    public TakeoverCheck check() throws IOException {
        if (old.cluster().isGuestless(old.node())) {
            throw Failure.badInput(
                    "node " + old.node() + " only votes, and holds no data. Take over on a host with guests");
        }
        requireNoEarlierTakeover();
        SavedState saved = isUnderWay ? files.state() : savedState();
        List<GuestTakeover> guests = plan(saved, driver(false));
        return new TakeoverCheck(
                old, saved, signsOfLife(guests.stream().map(GuestTakeover::spec).toList()), guests);
    }

    /** Two clusters with one voter never ask each other, so their guests would run twice for good. */
    private void requireNoEarlierTakeover() throws IOException {
        String clusterId = old.cluster().clusterId();
        Optional<TakeoverNotice> other = TakeoverNotice.stored(folder, clusterId)
                .filter(notice -> !notice.node().equals(old.node()));
        if (other.isPresent()) {
            throw Failure.failed(
                    "%s. The data here is older. Only if %s is lost for good, delete %s, and run 'takeover' again"
                            .formatted(
                                    other.get().whyDown(old.node()),
                                    other.get().node(),
                                    TakeoverNotice.file(folder, clusterId)));
        }
        if (new ReturnOrder(folder.machine()).isPending()) {
            throw Failure.failed(
                    "this host still holds the data from before an earlier takeover, and nothing of this cluster. "
                            + "See 'Without a saved state' in the manual's takeover.md");
        }
    }

    private SavedState savedState() throws IOException {
        Path file = SavedState.fileOf(folder);
        return SavedState.read(file)
                .filter(saved -> saved.state()
                        .settings()
                        .clusterId()
                        .equals(old.cluster().clusterId()))
                .orElseThrow(
                        () -> Failure.failed(file + " is missing: this node has not read the log with this release. "
                                + "See 'Without a saved state' in the manual's takeover.md"));
    }

    private List<GuestTakeover> plan(SavedState saved, VolumeDriver driver) throws IOException {
        return new TakeoverPlanner(old.node(), folder, saved.state(), driver).plan(options);
    }

    private VolumeDriver driver(boolean writes) throws IOException {
        Optional<String> dataset = old.cluster().datasetOf(old.node());
        if (dataset.isEmpty()) {
            return writes ? DirectoryDriver.open(folder.volumes()) : DirectoryDriver.forReading(folder.volumes());
        }
        ZfsDriver.Config zfs = new ZfsDriver.Config(dataset.get(), folder.volumes(), old.node());
        return writes ? ZfsDriver.open(zfs) : ZfsDriver.forReading(zfs);
    }

    private List<String> signsOfLife(List<GuestSpec> guests) {
        List<String> own = OldGuards.ownGuests(folder);
        List<GuestSpec> elsewhere =
                guests.stream().filter(guest -> !own.contains(guest.name())).toList();
        ClusterConfig now = present().cluster();
        if (!now.clusterId().equals(old.cluster().clusterId())) {
            // A host that has joined the new cluster answers for that one, and so does its guard.
            List<String> addresses = now.nodes().stream().map(now::addressOf).toList();
            List<String> lost = old.peers().stream()
                    .filter(node -> !addresses.contains(old.cluster().addressOf(node)))
                    .toList();
            return new OldHosts(old.cluster(), lost).signsOfLife(elsewhere);
        }
        return Stream.concat(
                        new OldHosts(now, old.peers()).signsOfLife(elsewhere).stream(),
                        OldGuards.signsOfLife(folder).stream())
                .toList();
    }

    /** Steps 1 to 4, and the start of the node. A person has said that the other hosts are off. */
    public void makeCluster(Duration within) throws IOException {
        if (isUnderWay) {
            // The plan refuses a mistyped option, which would otherwise be kept for every later run.
            plan(files.state(), driver(false));
            files.keep(options);
        }
        if (present().cluster().clusterId().equals(old.cluster().clusterId())) {
            progress.accept("stopping node " + old.node());
            Systemd.stop(old.node());
            if (!isUnderWay) {
                commit();
            }
            promote();
            progress.accept("making a new log" + (old.cluster().secure() ? " and a new authority" : ""));
            new NodeRenewal(cluster, old).install(stage());
        }
        progress.accept("starting node " + old.node() + " as the only voter");
        Systemd.enable(old.node());
        Startup.await(within, left -> new BringUp(present().cluster(), cluster, progress).run(left));
    }

    public NodeConfig present() {
        return ConfigFile.readNode(folder.nodeYaml());
    }

    /** A person may have taken long to answer, and only a stopped node's state is final. */
    private void commit() throws IOException {
        TakeoverCheck check;
        try {
            check = check();
            check.requirePossible();
        } catch (Failure | IOException refused) {
            Systemd.enable(old.node());
            throw refused;
        }
        files.begin(check.saved());
        files.keep(options);
        TakeoverNotice.by(old, folder, Instant.now()).prepare(folder);
    }

    private void promote() throws IOException {
        if (files.guests().isPresent()) {
            return;
        }
        SavedState saved = files.state();
        VolumeDriver driver = driver(true);
        List<GuestTakeover> planned = plan(saved, driver);
        VolumeTakeover volumes = new VolumeTakeover(old.node(), saved, promotion(saved, driver), progress);
        List<GuestSpecChange> guests = new ArrayList<>();
        for (GuestTakeover guest : planned) {
            if (guest.isDeclared()) {
                progress.accept("preparing the volume of " + guest.name());
                guests.add(volumes.take(guest, options.except().contains(guest.name())));
            }
        }
        volumes.pinOthers(guests);
        files.keep(guests);
    }

    private CopyPromotion promotion(SavedState saved, VolumeDriver driver) throws IOException {
        return new CopyPromotion(
                driver,
                ReplicaFloors.open(folder.machine().resolve("replica-floors")),
                saved.state().epochs() + CopyPromotion.TAKEOVER_GAP);
    }

    private ClusterFolder stage() throws IOException {
        ClusterFolder staged = files.staged();
        Path made = staged.root().resolve("made");
        if (Files.notExists(made)) {
            FileTree.delete(staged.root());
            Durable.createDirectory(staged.root());
            String profile = files.state().state().settings().timing().profile();
            new ClusterInit(staged)
                    .create(old.cluster()
                            .successor(
                                    old.node(),
                                    Uuid.randomUuid().toString(),
                                    ClusterConfig.PROFILES.contains(profile)
                                            ? profile
                                            : old.cluster().profile(),
                                    old.cluster().registryUrl().filter(this::answers)));
            for (String user : ClusterSecrets.USERS) {
                Files.deleteIfExists(staged.secrets().passwordOf(user));
            }
            FileBundle.sync(staged.root());
            Durable.replace(made, new byte[0]);
        }
        return staged;
    }

    /** The registry may have been lost too, and no guest should wait for it. */
    private boolean answers(URI registry) {
        int port = registry.getPort() > 0 ? registry.getPort() : "https".equals(registry.getScheme()) ? 443 : 80;
        boolean answers = MissingVoters.answers(registry.getHost(), port);
        if (!answers) {
            progress.accept("warning: the schema registry at " + registry.getHost()
                    + " does not answer, so the new cluster has none");
        }
        return answers;
    }

    /**
     * The rest of step 5.
     *
     * @param context on the new cluster
     * @return the guests that do not answer within that time
     */
    public List<String> startGuests(OperationContext context, Duration within) throws IOException {
        SavedState saved = files.state();
        GuestSuccession succession = new GuestSuccession(context, files.guests().orElseThrow());
        succession.record(
                saved.state(), CopyPromotion.epochsAfterTakeover(saved.state().epochs()));
        List<GuestSpec> waiting =
                succession.undeclared().stream().map(GuestSpecChange::spec).toList();
        if (!isAnnounced()) {
            // Old hosts that are back have the newer data, and nothing has run here yet.
            TakeoverCheck.requireSilent(signsOfLife(waiting));
            TakeoverNotice.prepared(folder).orElseThrow().store(folder);
        }
        if (!waiting.isEmpty() && !signsOfLife(waiting).isEmpty()) {
            progress.accept("an old host is back; waiting until it has read the notice of the takeover");
            Waiting.until(() -> signsOfLife(waiting).isEmpty(), OLD_HOSTS_STOP_WITHIN, Duration.ofSeconds(1));
            TakeoverCheck.requireSilent(signsOfLife(waiting));
        }
        try {
            succession.declare(options);
        } catch (Failure refused) {
            // A later run must not add a guest again that a person has removed meanwhile.
            files.keep(succession.undeclared());
            throw refused;
        }
        files.finish();
        return succession.awaitAnswers(within);
    }

    /** What does not come along, and where the old log is. */
    public List<String> leftBehind() {
        return List.of(
                "The old log is in " + new NodeRenewal(cluster, old).archive() + ".",
                "Logins, accounts of programs and fence levels are not carried over. Add them again.",
                "The lost hosts know the login of the backup target. "
                        + "If they were stolen, change it there, and run 'backup target set' again.");
    }
}
