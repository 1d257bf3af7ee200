package dev.holdfast.cluster.takeover;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.encoding.signature.RecordVerifier;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.Durable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says that a node has taken a cluster over. A node that has the notice of its own cluster on its disk starts nothing (rule T1).
 *
 * @param clusterId of the old cluster
 * @param signature by the key that the node had in the old cluster, base64; empty in a cluster without access control
 */
public record TakeoverNotice(String clusterId, String node, Instant at, String signature) {

    private static final String CLUSTER_ID = "[A-Za-z0-9_-]{22}";
    private static final Pattern TEXT = Pattern.compile(
            "cluster=(" + CLUSTER_ID
                    + ")\nnode=([a-z][a-z0-9-]{0,29})\nat=(\\S{1,40})\nsignature=((?:[A-Za-z0-9+/]{86}==)?)\n.*",
            Pattern.DOTALL);

    /** Stands where a record's signature has its topic, so that no record can pass for a notice. */
    private static final String SIGNED_AS = "takeover notice";

    /** This node's own notice. */
    public static TakeoverNotice by(NodeConfig config, NodeFolder folder, Instant now) throws IOException {
        String clusterId = config.cluster().clusterId();
        Instant at = now.truncatedTo(ChronoUnit.SECONDS);
        byte[] signature = config.cluster().secure()
                ? folder.secrets().signer(clusterId).sign(SIGNED_AS, bytes(config.node()), bytes(at))
                : new byte[0];
        return new TakeoverNotice(
                clusterId, config.node(), at, Base64.getEncoder().encodeToString(signature));
    }

    /** Why that node must ignore it; empty if it holds. */
    public Optional<String> refusal(NodeConfig config, NodeFolder folder) throws IOException {
        if (!clusterId.equals(config.cluster().clusterId())) {
            return Optional.of("it is about another cluster");
        }
        if (!signers(config.cluster()).contains(node)) {
            return Optional.of("it is not by a voter");
        }
        if (!config.cluster().secure()) {
            return Optional.empty();
        }
        Optional<ClusterSettings> settings = SavedState.read(SavedState.fileOf(folder))
                .map(saved -> saved.state().settings());
        String key = settings.map(known -> known.nodeKeys().get(node)).orElse(null);
        if (key == null) {
            return Optional.of("this node does not know the key of " + node);
        }
        if (folder.secrets().accessList().shutsOut(node, key)) {
            return Optional.of("the host of " + node + " is revoked");
        }
        return new RecordVerifier(settings.orElseThrow())
                .refusal(
                        node,
                        SIGNED_AS,
                        bytes(node),
                        bytes(at),
                        Base64.getDecoder().decode(signature));
    }

    /** The nodes whose notice counts. Beside a single voter, only a node without a vote can take over. */
    public static List<String> signers(ClusterConfig cluster) {
        return cluster.isAlone() ? cluster.nodes() : cluster.voters();
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** As it is stored and served. Further lines may follow. */
    public String text() {
        return "cluster=" + clusterId + "\nnode=" + node + "\nat=" + at + "\nsignature=" + signature + "\n";
    }

    /** Empty for any other text. */
    public static Optional<TakeoverNotice> parse(String text) {
        Matcher fields = TEXT.matcher(text);
        try {
            return fields.matches()
                    ? Optional.of(new TakeoverNotice(
                            fields.group(1), fields.group(2), Instant.parse(fields.group(3)), fields.group(4)))
                    : Optional.empty();
        } catch (DateTimeParseException noTime) {
            return Optional.empty();
        }
    }

    /** The notice about that cluster that this node has persisted. The id may be anybody's text. */
    public static Optional<TakeoverNotice> stored(NodeFolder folder, String clusterId) throws IOException {
        return clusterId.matches(CLUSTER_ID) ? read(file(folder, clusterId)) : Optional.empty();
    }

    /** That notice, or this node's own that is not announced yet. Either keeps the node out of that cluster. */
    public static Optional<TakeoverNotice> known(NodeFolder folder, String clusterId) throws IOException {
        Optional<TakeoverNotice> stored = stored(folder, clusterId);
        return stored.isPresent() ? stored : prepared(folder).filter(notice -> notice.clusterId.equals(clusterId));
    }

    /** The notice of a takeover that this node has begun and not finished. */
    public static Optional<TakeoverNotice> prepared(NodeFolder folder) throws IOException {
        return read(preparedFile(folder));
    }

    /** That notice, as long as this node does not serve it. */
    public static Optional<TakeoverNotice> unannounced(NodeFolder folder) throws IOException {
        return prepared(folder).filter(notice -> Files.notExists(file(folder, notice.clusterId)));
    }

    /** Gives another node all notices that this one serves, because it may take this one's address one day. */
    public static void passOn(NodeFolder from, NodeFolder to) throws IOException {
        String[] clusterIds = folderOf(from).toFile().list();
        for (String clusterId : Objects.requireNonNullElse(clusterIds, new String[0])) {
            Optional<TakeoverNotice> notice = stored(from, clusterId);
            if (notice.isPresent()) {
                notice.get().store(to);
            }
        }
    }

    /** Keeps it without serving it: a takeover that is given up must not stop the old hosts. */
    public void prepare(NodeFolder folder) throws IOException {
        AtomicFile.replace(preparedFile(folder), text());
    }

    private static Path preparedFile(NodeFolder folder) {
        return folder.takeover().resolve("notice");
    }

    private static Optional<TakeoverNotice> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        return Optional.of(parse(Files.readString(file)).orElseThrow(() -> new IOException(file + " is damaged")));
    }

    /** From now on this node serves it. */
    public void store(NodeFolder folder) throws IOException {
        Durable.createDirectory(folderOf(folder));
        AtomicFile.replace(file(folder, clusterId), text());
    }

    private static Path folderOf(NodeFolder folder) {
        return folder.machine().resolve("takeover-notices");
    }

    public static Path file(NodeFolder folder, String clusterId) {
        return folderOf(folder).resolve(clusterId);
    }

    /** Why a node of the old cluster stays down, with the next step. */
    public String whyDown(String own) {
        return own.equals(node)
                ? "the takeover that began at " + at + " is not finished. Run 'holdfast takeover' again"
                : "node " + node + " took this cluster over at " + at
                        + ", so no guest starts here. To join it, run 'holdfast invite' on " + node
                        + ", and its line here with --keep-volumes";
    }
}
