package dev.holdfast.operations.imports;

import dev.holdfast.operations.imports.format.DiskImage;
import java.io.File;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** The disk of a machine, which becomes a raw file. */
record DiskPart(DiskImage image, String target, long bytes) implements Part {

    static DiskPart of(DiskImage image, String target) {
        return new DiskPart(image, target, QemuImg.dataIn(image));
    }

    /** A block device has neither a length nor a time of its own. */
    @Override
    public String identity() {
        File file = image.file().toFile();
        return "%s %s %d %d %d".formatted(image.file(), image.format(), image.offset(), file.length(), file.lastModified());
    }

    @Override
    public void bring(Path to, LongConsumer done) {
        QemuImg.convert(image, to, percent -> done.accept(Math.round(bytes * percent / 100)));
        RunningSource.refuseOpen(image.file());
    }
}
