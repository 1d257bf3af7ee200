package dev.holdfast.setup.takeover;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Decoded;
import dev.holdfast.encoding.ValueCodec;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.operations.takeover.TakeoverOptions;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder {@code NODE/takeover}, which holds all that a takeover needs to go on after a power cut. It goes when that is finished. */
record TakeoverFiles(NodeFolder node) {

    Path folder() {
        return node.takeover();
    }

    /** Keeps the old cluster's configuration and state, which the takeover is going to replace. */
    void begin(SavedState saved) throws IOException {
        FileTree.delete(folder());
        Durable.createDirectory(folder());
        saved.write(folder().resolve("state"));
        Durable.replace(oldConfigFile(), Files.readAllBytes(node.nodeYaml()));
    }

    private Path oldConfigFile() {
        return folder().resolve("old-node.yaml");
    }

    /** Empty if no takeover has begun. */
    Optional<NodeConfig> oldConfig() {
        return Files.exists(oldConfigFile()) ? Optional.of(ConfigFile.readNode(oldConfigFile())) : Optional.empty();
    }

    SavedState state() throws IOException {
        Path file = folder().resolve("state");
        return SavedState.read(file).orElseThrow(() -> new IOException(file + " is missing"));
    }

    /** Those of earlier attempts still hold: a guest that was excepted must not start because the option was not typed again. */
    TakeoverOptions options() throws IOException {
        return new TakeoverOptions(texts("except"), texts("set"));
    }

    void keep(TakeoverOptions options) throws IOException {
        write("except", options.except().stream().map(text -> text.getBytes(StandardCharsets.UTF_8)));
        write("set", options.assignments().stream().map(text -> text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The new cluster's log and keys, until they take the place of the old ones. */
    ClusterFolder staged() {
        return new ClusterFolder(folder().resolve("new"));
    }

    /** The guests with their promoted volumes; empty until all are promoted. */
    Optional<List<GuestSpecChange>> guests() throws IOException {
        if (Files.notExists(folder().resolve("guests"))) {
            return Optional.empty();
        }
        ValueCodec codec = codec();
        List<GuestSpecChange> guests = new ArrayList<>();
        for (byte[] value : read("guests")) {
            if (!(codec.decode(value) instanceof Decoded.Value decoded
                    && decoded.body() instanceof GuestSpecChange guest)) {
                throw new IOException(folder().resolve("guests") + " is damaged");
            }
            guests.add(guest);
        }
        return Optional.of(guests);
    }

    void keep(List<GuestSpecChange> guests) throws IOException {
        write("guests", guests.stream().map(codec()::encode));
    }

    void finish() throws IOException {
        Files.delete(oldConfigFile());
        Durable.sync(folder());
        FileTree.delete(folder());
    }

    private static ValueCodec codec() {
        return Codecs.derivingIds().of(TopicCatalogue.GUEST_SPECS);
    }

    private List<String> texts(String name) throws IOException {
        return read(name).stream()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .toList();
    }

    /** Each value is one line of base64. */
    private List<byte[]> read(String name) throws IOException {
        Path file = folder().resolve(name);
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(Base64.getDecoder()::decode)
                        .toList()
                : List.of();
    }

    private void write(String name, Stream<byte[]> values) throws IOException {
        AtomicFile.replaceSecret(
                folder().resolve(name),
                values.map(value -> Base64.getEncoder().encodeToString(value) + "\n")
                        .collect(Collectors.joining()));
    }
}
