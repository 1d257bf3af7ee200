package dev.holdfast.operations.security;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.cluster.security.AuthorityFiles;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.AccessTopic;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.AccessReports;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import dev.holdfast.view.read.SettingsReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.TopicExistsException;

/** The access list on the log, as the administrator reads and changes it. The cluster folder gets a copy of what is read. */
public final class AccessLog {

    private static final Duration APPLIED_WITHIN = Duration.ofSeconds(60);
    /** A busy node misses a question now and then, above all its first. */
    private static final int ROUNDS_UNTIL_OFF = 5;

    private final ClusterAccess access;
    private final ClusterConfig config;
    private final AuthorityFiles files;
    private final Consumer<String> progress;

    public AccessLog(OperationContext context) {
        this(context.access(), context.folder(), context.config(), context.progress());
    }

    public AccessLog(ClusterAccess access, ClusterFolder folder, ClusterConfig config, Consumer<String> progress) {
        this.access = access;
        this.config = config;
        this.files = new AuthorityFiles(folder.secrets());
        this.progress = progress;
    }

    /** The list in force, without a change to any file; {@link AccessList#NONE} if there is none yet. */
    public static AccessList inForce(ClusterAccess access) {
        return Attempt.to("read the access list", () -> {
            try (KafkaConsumer<byte[], byte[]> consumer = access.consumer()) {
                return new AccessTopic(consumer).readToEnd();
            }
        });
    }

    /** The list in force. If there is none yet, that of the folder becomes the first. */
    public AccessList read() {
        AccessList found = inForce(access);
        return Attempt.to("keep the access list", () -> {
            AccessList list = found.version() > 0 ? found : writeFirst();
            if (!list.equals(AccessList.read(AccessList.beside(files.secrets().authority())))) {
                files.keep(list);
            }
            return list;
        });
    }

    private AccessList writeFirst() throws IOException, ExecutionException, InterruptedException {
        try {
            access.admin().createTopics(List.of(AccessTopic.wanted())).all().get();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof TopicExistsException)) {
                throw failed;
            }
        }
        AccessList kept = files.accessList();
        return write(kept.withAuthorities(kept.authorities(), files.holdsKeyOf(kept) ? nodeHere() : ""), "first list");
    }

    private AccessList write(AccessList list, String change) throws ExecutionException, InterruptedException {
        AccessList next = list.with(new AccessList.Revision(list.version() + 1, Host.userAndName(), Instant.now().toString(), change));
        access.producer().send(AccessTopic.record(next)).get();
        return next;
    }

    /**
     * Writes the next version, if it differs, and waits until the nodes that answer have it.
     *
     * @return the nodes that do not have it yet
     */
    public List<String> change(String what, UnaryOperator<AccessList> edit) {
        return change(what, edit, false);
    }

    /** A new version with the same content, for a change that the list does not hold. Each version ends open screens and serial lines. */
    void renew(String what) {
        change(what, list -> list, true);
    }

    private List<String> change(String what, UnaryOperator<AccessList> edit, boolean evenIfSame) {
        AccessList present = read();
        AccessList next = Attempt.to("change the access list", () -> {
            AccessList edited = edit.apply(present);
            return edited.equals(present) && !evenIfSame ? present : write(edited, what);
        });
        if (!Attempt.patiently(this::read).equals(next)) {
            throw Failure.failed("another command changed the access list at the same time. Run this command again");
        }
        List<String> behind = await(next);
        progress.accept("access list " + next.version() + ": " + what
                + (behind.isEmpty() ? "" : " (not yet on " + String.join(", ", behind) + ")"));
        return behind;
    }

    /** Waits until the nodes that answer have that version, and returns those that do not. */
    List<String> await(AccessList list) {
        ClusterSettings settings = settings();
        ClusterConfig now = config.with(settings.nonVoters());
        List<String> behind = new ArrayList<>(admitted(settings, list).keySet());
        AtomicInteger silentRounds = new AtomicInteger();
        Waiting.until(() -> {
            Map<String, AccessReport> reports = AccessReports.of(now, behind);
            behind.removeIf(node -> reports.containsKey(node) && reports.get(node).version() >= list.version());
            return behind.isEmpty()
                    || behind.stream().noneMatch(reports::containsKey) && silentRounds.incrementAndGet() >= ROUNDS_UNTIL_OFF;
        }, APPLIED_WITHIN, Duration.ofMillis(300));
        return behind;
    }

    /** As {@link #await}, for a step that would lock out a node that missed the one before. */
    void requireEverywhere(AccessList list) {
        List<String> behind = await(list);
        if (!behind.isEmpty()) {
            throw Failure.failed("access list " + list.version() + " has not reached " + String.join(", ", behind)
                    + ". Make sure that every node is on and runs this release, then run the command again. "
                    + "For a lost host, run './holdfast security revoke --node " + behind.getFirst() + "'");
        }
    }

    /** The public keys of the nodes whose machines are not shut out. */
    static Map<String, String> admitted(ClusterSettings settings, AccessList list) {
        Map<String, String> keys = new TreeMap<>(settings.nodeKeys());
        keys.keySet().retainAll(settings.nodes());
        keys.entrySet().removeIf(node -> list.shutsOut(node.getKey(), node.getValue()));
        return keys;
    }

    ClusterSettings settings() {
        return Attempt.patiently(() -> new SettingsReader(access).inForce());
    }

    /** The node of this machine; empty if it has none of its own. */
    String nodeHere() {
        return config.nodes().stream()
                .filter(node -> config.reach() instanceof Addresses && isLocal(config.addressOf(node)))
                .findFirst()
                .orElse("");
    }

    private static boolean isLocal(String address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
        } catch (IOException unknown) {
            return false;
        }
    }

    public ClusterAccess access() {
        return access;
    }

    ClusterConfig config() {
        return config;
    }

    AuthorityFiles files() {
        return files;
    }

    void say(String line) {
        progress.accept(line);
    }
}
