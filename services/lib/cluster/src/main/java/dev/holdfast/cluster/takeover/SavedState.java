package dev.holdfast.cluster.takeover;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.encoding.journal.StateEntities;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster as a node read it last, for when the log is gone. Its file has one line for each fact: {@code contact TIME},
 * {@code clock NODE/INCARNATION TIME} and {@code entity KEY BASE64}. An entity is a value of {@code cluster.state} with the
 * schema's derived id, so every later release can read it.
 *
 * @param contact when the log last moved, by this host's clock
 * @param clockOrigins for each incarnation that has taken a snapshot, when its own clock read zero
 */
public record SavedState(Instant contact, ClusterState state, Map<String, Instant> clockOrigins) {

    private static final class Codec {
        static final EntityCodec ENTITIES = new EntityCodec(Codecs.derivingIds());
    }

    public SavedState {
        clockOrigins = Map.copyOf(clockOrigins);
    }

    public static Path fileOf(NodeFolder folder) {
        return folder.machine().resolve("state");
    }

    /** The key of that incarnation among the {@link #clockOrigins}. */
    public static String clockOf(String node, Incarnation incarnation) {
        return node + "/" + incarnation;
    }

    /** Empty if this node has never heard the incarnation that took it. */
    public Optional<Instant> timeOf(Snapshot snapshot) {
        return Optional.ofNullable(clockOrigins.get(clockOf(snapshot.owner(), snapshot.ownerIncarnation())))
                .map(origin -> origin.plus(snapshot.takenAt()));
    }

    /** Durably, and for its owner alone: specifications may hold passwords. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder("contact " + contact + "\n");
        clockOrigins.forEach((clock, origin) -> text.append("clock " + clock + " " + origin + "\n"));
        Codec.ENTITIES
                .encodeAll(state)
                .forEach((key, value) ->
                        text.append("entity " + key + " " + Base64.getEncoder().encodeToString(value) + "\n"));
        AtomicFile.replaceSecret(file, text.toString());
    }

    /**
     * Empty if there is no such file.
     *
     * @throws IOException if it is damaged
     */
    public static Optional<SavedState> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(Files.readAllLines(file)));
        } catch (RuntimeException damaged) {
            throw new IOException(file + " is damaged: " + damaged.getMessage(), damaged);
        }
    }

    private static SavedState parse(List<String> lines) {
        Instant contact = null;
        Map<String, Instant> origins = new HashMap<>();
        List<Record> entities = new ArrayList<>();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "contact" -> contact = Instant.parse(words[1]);
                case "clock" -> origins.put(words[1], Instant.parse(words[2]));
                case "entity" ->
                    entities.add(
                            Codec.ENTITIES.decode(words[1], Base64.getDecoder().decode(words[2])));
                default -> {
                    // A later release may add lines.
                }
            }
        }
        ClusterState state = StateEntities.assemble(entities);
        if (contact == null || state.settings() == null) {
            throw new IllegalArgumentException("it has no time or no settings");
        }
        return new SavedState(contact, state, origins);
    }
}
