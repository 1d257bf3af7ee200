package dev.holdfast.backup.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads FAT with mtools(1). */
final class FatReader implements DiskReader {

    private final String drive;
    private final DiskTool mtools;

    FatReader(RawImage image, Partition partition) throws DiskException {
        this.drive = image.file().getFileName() + "@@" + partition.offset();
        this.mtools = DiskTool.named("mtools", "mtools", image.file().getParent());
    }

    @Override
    public List<DiskEntry> list(List<String> path) throws IOException, InterruptedException {
        mtools.run(List.of("-c", "mdir", "-a", "-b", "-i", drive, named(path)), mtools.textFile());
        return mtools.text()
                .lines()
                .filter(line -> line.startsWith("::/"))
                .map(line -> new DiskEntry(
                        line.substring(3).replaceFirst("/$", ""), line.endsWith("/") ? "folder" : "file", null, null))
                .toList();
    }

    @Override
    public void copy(List<String> path, Path to) throws IOException, InterruptedException {
        String name = String.join("/", path);
        // Given a folder, mtype writes all its files in a row.
        if (list(path).stream()
                .noneMatch(each -> each.kind().equals("file") && each.path().equalsIgnoreCase(name))) {
            throw new DiskException("/" + name + " is no regular file. Name one file, by its long name");
        }
        List<String> said = mtools.run(List.of("-c", "mtype", "-i", drive, named(path)), to);
        if (!said.isEmpty()) {
            throw mtools.failed(said.getFirst());
        }
    }

    private static String named(List<String> path) throws DiskException {
        String name = "::/" + String.join("/", path);
        if (name.chars().anyMatch(each -> "*?[\\".indexOf(each) >= 0)) {
            throw new DiskException("a name with *, ?, [ or \\ cannot be read from FAT: mtools takes it for a pattern");
        }
        return name;
    }
}
