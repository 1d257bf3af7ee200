package dev.holdfast.operations.imports;

import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * A part that is held in memory. Only its owner may read it.
 *
 * @param inner the name of the one file in the folder {@code target}; null if the target is the file itself
 */
record SmallPart(String target, String inner, byte[] content) implements Part {

    @Override
    public String identity() {
        return UUID.nameUUIDFromBytes(content).toString();
    }

    @Override
    public long bytes() {
        return content.length;
    }

    @Override
    public void bring(Path to, LongConsumer done) {
        try {
            Path file = inner == null ? to : Files.createDirectory(to).resolve(inner);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(file, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            done.accept(content.length);
        } catch (IOException failed) {
            throw Failure.failed(to + " cannot be written: " + Reason.of(failed));
        }
    }
}
