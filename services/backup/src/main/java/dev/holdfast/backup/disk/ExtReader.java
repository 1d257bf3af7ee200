package dev.holdfast.backup.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads ext2, ext3 and ext4 with debugfs(8). It is given numbers of inodes only, so it follows no link and parses no name. */
final class ExtReader implements DiskReader {

    /** Of {@code ls -p}: inode, mode, user, group, name, size. A name may hold anything but a slash. */
    private static final Pattern LISTED =
            Pattern.compile("/(\\d{1,10})/([0-7]{1,7})/-?\\d+/-?\\d+/([^/]*)/(\\d{0,18})/");

    private static final Inode ROOT = new Inode(2, 040755, "", 0);
    private static final int INCOMPATIBLE_FEATURES = 1024 + 0x60;
    private static final int NEEDS_RECOVERY = 0x4;

    private final RawImage image;
    private final long offset;
    private final DiskTool debugfs;

    private record Inode(long number, int mode, String name, long bytes) {

        String kind() {
            return switch (mode & 0170000) {
                case 0100000 -> "file";
                case 0040000 -> "folder";
                case 0120000 -> "link";
                default -> "other";
            };
        }

        DiskEntry at(String path) {
            return new DiskEntry(path, kind(), bytes, mode & 07777);
        }
    }

    ExtReader(RawImage image, Partition partition) throws DiskException {
        this.image = image;
        this.offset = partition.offset();
        this.debugfs = DiskTool.named("debugfs", "e2fsprogs", image.file().getParent());
    }

    @Override
    public List<String> warnings() throws IOException {
        return (image.read(offset + INCOMPATIBLE_FEATURES, 4).getInt() & NEEDS_RECOVERY) == 0
                ? List.of()
                : List.of(
                        "The file system was in use, and its journal is not replayed. Files that changed shortly before the backup "
                                + "may be old, incomplete or missing. To get those, restore the machine with --as NAME.");
    }

    @Override
    public List<DiskEntry> list(List<String> path) throws IOException, InterruptedException {
        Inode found = find(path);
        String name = String.join("/", path);
        if (!found.kind().equals("folder")) {
            return List.of(found.at(name));
        }
        return children(found).stream()
                .map(each -> each.at(name.isEmpty() ? each.name() : name + "/" + each.name()))
                .toList();
    }

    @Override
    public void copy(List<String> path, Path to) throws IOException, InterruptedException {
        Inode found = find(path);
        if (!found.kind().equals("file")) {
            throw new DiskException("/%s is no regular file (%s). Name one file; no link is followed"
                    .formatted(String.join("/", path), found.kind()));
        }
        ask("cat <" + found.number() + ">", to);
        try (FileChannel written = FileChannel.open(to, StandardOpenOption.WRITE)) {
            if (written.size() < found.bytes()) {
                throw debugfs.failed("it gave " + written.size() + " of " + found.bytes() + " bytes");
            }
            // Of data that is stored in the inode it writes the padding too.
            written.truncate(found.bytes());
        }
    }

    private Inode find(List<String> path) throws IOException, InterruptedException {
        Inode here = ROOT;
        String walked = "";
        for (String name : path) {
            if (!here.kind().equals("folder")) {
                throw new DiskException(
                        "%s is no folder (%s). Give the real path; no link is followed".formatted(walked, here.kind()));
            }
            walked += "/" + name;
            here = children(here).stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElse(null);
            if (here == null) {
                throw new DiskException(walked + " is not in this file system");
            }
        }
        return here;
    }

    private List<Inode> children(Inode folder) throws IOException, InterruptedException {
        ask("ls -p <" + folder.number() + ">", debugfs.textFile());
        List<Inode> children = new ArrayList<>();
        for (Matcher line = LISTED.matcher(debugfs.text()); line.find(); ) {
            Inode each = new Inode(
                    Long.parseLong(line.group(1)),
                    Integer.parseInt(line.group(2), 8),
                    line.group(3),
                    line.group(4).isEmpty() ? 0 : Long.parseLong(line.group(4)));
            if (each.number() != 0 && !each.name().equals(".") && !each.name().equals("..")) {
                children.add(each);
            }
        }
        return children;
    }

    /** It ends with 0 after an error too. With -c it leaves the bitmaps alone, which are often out of step with a journal in use. */
    private void ask(String request, Path output) throws IOException, InterruptedException {
        for (String line :
                debugfs.run(List.of("-c", "-R", request, image.file().getFileName() + "?offset=" + offset), output)) {
            if (!line.isBlank() && !line.matches("debugfs \\d.*") && !line.contains("catastrophic mode")) {
                throw debugfs.failed(line);
            }
        }
    }
}
