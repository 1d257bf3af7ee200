package dev.holdfast.operations.iso;

import dev.holdfast.core.message.IsoAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.messaging.security.Sha256;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.terminal.SideChannel;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Brings ISO images to the nodes, and deletes them, from any computer. Each method returns what holds now. */
public record IsoTransfers(OperationContext context) {

    private static final Duration LISTED_WITHIN = Duration.ofSeconds(10);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** The name under which a person's file is kept: "Win 11 (1).ISO" becomes "Win_11_1.ISO". */
    public static String nameOf(String file) {
        return file.strip()
                .replaceAll("[^A-Za-z0-9._+-]+", "_")
                .replaceAll("^[._+-]+|_(?=\\.[^.]*$)", "")
                .replaceFirst("^(?i:iso)$", "image.$0");
    }

    /** To every node that takes guests. It succeeds if one of them has the image, and names the others. */
    public String upload(String file, long bytes, InputStream content) {
        String name = nameOf(file);
        IsoImage.mistake(name, bytes).ifPresent(mistake -> {
            throw Failure.badInput(mistake.text());
        });
        ClusterState state = state();
        // Otherwise the nodes that lack it would get other content under the same name.
        if (KnownIso.all(state).stream().anyMatch(iso -> iso.image().name().equals(name))) {
            throw Failure.failed("there is an image " + name + " already. Delete it, or rename your file");
        }
        return store(KnownIso.keepers(state), name, bytes, content, "Try again");
    }

    /** From a node that has it to those that lack it. The bytes pass through this computer. */
    public String copy(String path) {
        ClusterState state = state();
        KnownIso iso = known(state, path);
        IsoImage image = iso.image();
        if (iso.lacking().isEmpty()) {
            return "every node has " + image.name();
        }
        String source = iso.nodes().stream()
                .filter(node -> state.node(node).isLive())
                .findFirst()
                .orElseThrow(() -> Failure.failed("no live node has " + image.name()));
        try (Duplex from = open(source, IsoAction.SEND, image.name(), image.bytes())) {
            return store(
                    iso.lacking(),
                    image.name(),
                    image.bytes(),
                    new FilterInputStream(from.in()) {
                        @Override
                        public int read(byte[] into, int at, int most) throws IOException {
                            return IsoReceivers.patiently(from, () -> super.read(into, at, most));
                        }
                    },
                    "Try again. If it fails again, the image on " + source
                            + " may differ from its SHA-256: see that node's log");
        } catch (IOException unclosed) {
            throw Failure.failed("the connection to " + source + " did not close: " + unclosed.getMessage(), unclosed);
        }
    }

    /** The cluster refuses that while a machine has it in a drive. */
    public String delete(String path) {
        KnownIso iso = known(state(), path);
        String name = iso.image().name();
        try (IsoReceivers nodes = new IsoReceivers()) {
            iso.nodes()
                    .forEach(node -> nodes.add(
                            node,
                            () -> open(node, IsoAction.DELETE, name, iso.image().bytes())));
            return name + " is deleted on " + result(nodes, name, false);
        }
    }

    private String store(List<String> targets, String name, long bytes, InputStream content, String remedy) {
        MessageDigest digest = Sha256.digest();
        try (IsoReceivers nodes = new IsoReceivers()) {
            targets.forEach(node -> nodes.add(node, () -> open(node, IsoAction.STORE, name, bytes)));
            nodes.send(
                    new DigestInputStream(content, digest),
                    bytes,
                    context.progress().copy(name, bytes));
            return name + " is stored on " + result(nodes, name, true) + ". Its SHA-256 is "
                    + HexFormat.of().formatHex(digest.digest());
        } catch (IOException cut) {
            throw Failure.failed(name + " is not stored: " + cut.getMessage() + ". " + remedy, cut);
        }
    }

    /** The nodes that have done it, once the log shows that. */
    private String result(IsoReceivers nodes, String name, boolean isThere) {
        List<String> done = nodes.confirmed();
        List<String> failures = nodes.failures().entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getKey, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(why -> "Not " + (isThere ? "stored" : "deleted") + " on " + why.getValue() + ": " + why.getKey())
                .toList();
        if (done.isEmpty()) {
            throw Failure.failed(String.join("\n", failures));
        }
        failures.forEach(context::say);
        Waiting.until(() -> isListed(done, name, isThere), LISTED_WITHIN, BETWEEN_LOOKS);
        return String.join(", ", done);
    }

    private boolean isListed(List<String> nodes, String name, boolean isThere) {
        List<String> holders = KnownIso.all(new StateReader(context.access()).state()).stream()
                .filter(iso -> iso.image().name().equals(name))
                .flatMap(iso -> iso.nodes().stream())
                .toList();
        return nodes.stream().allMatch(node -> holders.contains(node) == isThere);
    }

    private Duplex open(String node, IsoAction action, String name, long bytes) {
        return SideChannel.open(
                context.operator(), key -> new OperatorCommand.RequestIso(node, action, name, bytes, key));
    }

    private static KnownIso known(ClusterState state, String path) {
        return KnownIso.at(state, path).orElseThrow(() -> Failure.failed("no node has " + path + " any more"));
    }

    private ClusterState state() {
        if (!context.operator().canAsk(new OperatorCommand.RequestIso("", IsoAction.STORE, "", 0, ""))) {
            throw Failure.failed("the schemas in force are of an older release; run 'holdfast schemas register' first");
        }
        return new StateReader(context.access()).state();
    }
}
