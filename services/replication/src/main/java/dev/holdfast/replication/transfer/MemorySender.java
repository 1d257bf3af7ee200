package dev.holdfast.replication.transfer;

import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.Route;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The owner's side of the way that the memories of virtual machines take.
 *
 * @param connectLimit how long the way to a target may take, before any stall; more than 0
 * @param stallLimit nothing moves for this long: cut. More than 0 and the same as the target's
 */
public record MemorySender(Duration connectLimit, Duration stallLimit) {

    /** Why the target would not take such a memory; empty if it would. */
    public Optional<String> ask(Route target, MemoryOffer question) {
        return converse(target, question, (out, in, watch) -> Optional.empty());
    }

    /**
     * Sends one and waits until the target has it.
     *
     * @param within more time is better spent on a boot
     * @return why the target does not have it; empty if it has
     */
    public Optional<String> send(Route target, MemoryOffer offer, Path memory, Duration within) {
        long begun = System.nanoTime();
        return converse(target, offer, (out, in, watch) -> {
            Chunks.Out chunks = new Chunks.Out(out, new Pacing(Bandwidth.UNLIMITED, stallLimit), bytes -> watch.moved());
            byte[] some = new byte[Chunks.BUFFER];
            try (InputStream content = Files.newInputStream(memory)) {
                for (int read = content.read(some); read >= 0; read = content.read(some)) {
                    if (System.nanoTime() - begun > within.toNanos()) {
                        return Optional.of("it takes longer than " + within.toSeconds() + " s");
                    }
                    chunks.write(some, 0, read);
                }
            }
            chunks.finish();
            return Wire.readAnswer(in) instanceof Answer.Stored ? Optional.empty() : Optional.of("it was not stored");
        });
    }

    private interface Rest {
        Optional<String> say(DataOutputStream out, DataInputStream in, StallWatch watch) throws IOException;
    }

    private Optional<String> converse(Route target, MemoryOffer offer, Rest rest) {
        try (Connection connection = target.open(connectLimit);
                StallWatch watch = new StallWatch(connection, connectLimit.plus(stallLimit))) {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(connection.output(), Chunks.BUFFER));
            DataInputStream in = new DataInputStream(new BufferedInputStream(connection.input()));
            Wire.write(out, offer);
            return switch (Wire.readAnswer(in)) {
                case Answer.Accept accept -> {
                    watch.limit(stallLimit);
                    yield rest.say(out, in, watch);
                }
                case Answer.Refuse refuse -> Optional.of(refuse.refusal().detail());
                default -> Optional.of("the target sent an unexpected answer");
            };
        } catch (IOException failed) {
            return Optional.of(target.name() + ": " + failed.getMessage());
        }
    }
}
