package dev.holdfast.backup.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads NTFS with ntfsls(8) and ntfscat(8). They know no offset, so the partition is copied into a file of its own first. */
final class NtfsReader implements DiskReader {

    /** Of {@code ntfsls -l -F}: size, month, day, time, year, name. */
    private static final Pattern LISTED = Pattern.compile(" *(\\d{1,18}) \\w+ +\\d+ [\\d:]+ \\d+ (.+?)(/?)");

    private static final String FILE = "partition.ntfs";
    private static final int PIECE = 1 << 20;

    private final DiskTool ntfsls;
    private final DiskTool ntfscat;

    NtfsReader(RawImage image, Partition partition) throws IOException {
        this.ntfsls = DiskTool.named("ntfsls", "ntfs-3g", image.file().getParent());
        this.ntfscat = DiskTool.named("ntfscat", "ntfs-3g", image.file().getParent());
        cut(image, partition);
    }

    private static void cut(RawImage image, Partition partition) throws IOException {
        Path copy = image.file().resolveSibling(FILE);
        try (FileChannel to = FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer zeros = ByteBuffer.allocate(PIECE);
            for (long at = 0; at < partition.bytes(); at += PIECE) {
                ByteBuffer piece = image.read(partition.offset() + at, (int) Math.min(PIECE, partition.bytes() - at));
                boolean isHole = piece.equals(zeros) && at + PIECE < partition.bytes();
                while (!isHole && piece.hasRemaining()) {
                    to.write(piece, at + piece.position());
                }
            }
        }
    }

    @Override
    public List<String> warnings() {
        return List.of(
                "The journal of NTFS is not replayed. Files that changed shortly before the backup may be old, incomplete or "
                        + "missing. To get those, restore the machine with --as NAME.");
    }

    @Override
    public List<DiskEntry> list(List<String> path) throws IOException, InterruptedException {
        String folder = String.join("/", path);
        ntfsls.run(List.of("--force", "-l", "-F", "-p", "/" + folder, FILE), ntfsls.textFile());
        return ntfsls.text()
                .lines()
                .map(LISTED::matcher)
                .filter(Matcher::matches)
                .filter(line -> !line.group(2).matches("\\.\\.?"))
                .map(line -> new DiskEntry(
                        (folder.isEmpty() ? "" : folder + "/") + line.group(2),
                        line.group(3).isEmpty() ? "file" : "folder",
                        Long.parseLong(line.group(1)),
                        null))
                .toList();
    }

    @Override
    public void copy(List<String> path, Path to) throws IOException, InterruptedException {
        String name = String.join("/", path);
        DiskEntry found = list(path.subList(0, Math.max(0, path.size() - 1))).stream()
                .filter(each -> each.kind().equals("file") && each.path().equals(name))
                .findFirst()
                .orElseThrow(() -> new DiskException(
                        "/" + name + " is no regular file in this file system. Mind the letter case"));
        ntfscat.run(List.of("--force", FILE, "/" + name), to);
        if (to.toFile().length() != found.bytes()) {
            throw ntfscat.failed("it gave " + to.toFile().length() + " of " + found.bytes() + " bytes");
        }
    }
}
