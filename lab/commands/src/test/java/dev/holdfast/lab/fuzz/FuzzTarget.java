package dev.holdfast.lab.fuzz;

import dev.holdfast.backup.disk.PartitionTarget;
import dev.holdfast.gateway.RequestTarget;
import dev.holdfast.guard.promise.DatagramTarget;
import dev.holdfast.guard.protocol.GuardFrameTarget;
import dev.holdfast.operations.imports.format.ImportTarget;
import dev.holdfast.replication.transfer.TransferTarget;
import dev.holdfast.storage.manifest.ManifestTarget;
import dev.holdfast.storage.mirror.MirrorTarget;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A parser under the fuzzer. It lives in the parser's package, and lets only the parser's declared refusals pass. */
@NullMarked
public interface FuzzTarget {
    /** Valid inputs to begin with. */
    List<byte[]> seeds() throws Exception;

    /** @param folder for files that the parser needs */
    void parse(byte[] input, Path folder) throws Exception;

    static Stream<FuzzTarget> all() {
        return Stream.of(
                new GuardFrameTarget(),
                new DatagramTarget(),
                new TransferTarget(),
                new MirrorTarget(),
                new ManifestTarget(),
                new PartitionTarget(),
                new ImportTarget(),
                new RequestTarget());
    }

    static FuzzTarget named(String name) {
        return all().filter(target -> target.getClass().getSimpleName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Most parsers read from such a stream. */
    static DataInputStream stream(byte[] input) {
        return new DataInputStream(new ByteArrayInputStream(input));
    }
}
