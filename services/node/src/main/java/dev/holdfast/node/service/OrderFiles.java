package dev.holdfast.node.service;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.encoding.Origin;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.binding.BindingException;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.messaging.KeptOrders;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest start of each guest, and the newest order to pause or resume its replication, in {@code run/orders/SERVICE}. A guest
 * runs as it was started, whatever its specification says by now. The files of earlier incarnations are deleted.
 */
final class OrderFiles implements KeptOrders {
    private static final Logger LOG = LoggerFactory.getLogger(OrderFiles.class);

    private final Path folder;
    private final String node;
    private final Incarnation incarnation;
    private final RecordEncoder encoder;
    private final Executor writer;
    private final Map<Path, Received.Message> kept = new ConcurrentHashMap<>();

    /** @param writer runs what waits for the disk */
    OrderFiles(
            Path folder,
            String node,
            Incarnation incarnation,
            RecordEncoder encoder,
            RecordDecoder decoder,
            Executor writer)
            throws IOException {
        this.folder = folder;
        this.node = node;
        this.incarnation = incarnation;
        this.encoder = encoder;
        this.writer = writer;
        for (Path file : Files.isDirectory(folder) ? FileTree.children(folder) : List.<Path>of()) {
            Optional<Received.Message> order = read(file, decoder);
            if (order.flatMap(this::fileOf).filter(file::equals).isPresent()) {
                kept.put(file, order.get());
            } else {
                Files.deleteIfExists(file);
            }
        }
    }

    static OrderFiles of(
            AgentFacts facts,
            ServiceName service,
            Incarnation incarnation,
            RecordEncoder encoder,
            RecordDecoder decoder)
            throws IOException {
        Path folder = facts.run().resolve("orders").resolve(service.toString());
        return new OrderFiles(
                folder,
                facts.node(),
                incarnation,
                encoder,
                decoder,
                Thread.ofPlatform().name("order-files").daemon()::start);
    }

    private static Optional<Received.Message> read(Path file, RecordDecoder decoder) throws IOException {
        String[] fields = Files.readString(file, StandardCharsets.ISO_8859_1).split(" ");
        try {
            ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                    fields[0],
                    0,
                    Long.parseLong(fields[1]),
                    RecordEncoder.keyBytes(fields[2]),
                    Base64.getDecoder().decode(fields[3]));
            return decoder.decode(record) instanceof Received.Message order ? Optional.of(order) : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
            return Optional.empty();
        }
    }

    /** Empty for a record that is not kept. */
    private Optional<Path> fileOf(Received.Message message) {
        if (!(message.body() instanceof GuestEvent.GuestOrder order
                && order.node().equals(node)
                && order.incarnation().equals(incarnation))) {
            return Optional.empty();
        }
        return switch (order) {
            case GuestEvent.StartGuest start -> Optional.of(folder.resolve(start.guest() + ".start"));
            case GuestEvent.HoldReplication hold -> Optional.of(folder.resolve(hold.guest() + ".hold"));
            default -> Optional.empty();
        };
    }

    @Override
    public void note(Received received) {
        if (received instanceof Received.Message message) {
            fileOf(message).ifPresent(file -> keep(file, message));
        }
    }

    private void keep(Path file, Received.Message order) {
        Received.Message before = kept.get(file);
        if (before == null || before.origin().offset() < order.origin().offset()) {
            kept.put(file, order);
            writer.execute(() -> write(file));
        }
    }

    private synchronized void write(Path file) {
        Received.Message order = kept.get(file);
        Origin origin = order.origin();
        try {
            byte[] value = encoder.value(TopicCatalogue.named(origin.topic()).orElseThrow(), order.body());
            Files.createDirectories(folder);
            // A specification may hold passwords.
            AtomicFile.replaceSecret(
                    file,
                    origin.topic() + " " + origin.offset() + " " + order.key() + " "
                            + Base64.getEncoder().encodeToString(value));
        } catch (IOException | BindingException failed) {
            LOG.warn("Cannot write {}: {}", file, failed.getMessage());
        }
    }

    @Override
    public List<Received> between(String topic, long from, long to) {
        return kept.values().stream()
                .filter(order -> order.origin().topic().equals(topic))
                .filter(order ->
                        order.origin().offset() >= from && order.origin().offset() < to)
                .sorted(Comparator.comparingLong(order -> order.origin().offset()))
                .map(Received.class::cast)
                .toList();
    }
}
