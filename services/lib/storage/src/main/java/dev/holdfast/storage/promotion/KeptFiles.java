package dev.holdfast.storage.promotion;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.host.process.Command;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * When older data replaces a machine's volume, a disk or TPM that it lacks keeps its data: that is copied from the branch. A
 * note beside the volume names branch and files until then, so that the next start goes on after a cut.
 */
public record KeptFiles(VolumeDriver driver, String guest) {

    /** Makes the live volume a branch of that name, with a number behind it if it is taken. */
    public void setAside(String name, List<String> files) throws IOException {
        List<String> taken = driver.asides(guest).stream().map(Aside::name).toList();
        String free = name;
        for (int number = 2; taken.contains(free); number++) {
            free = name + "-" + number;
        }
        if (!files.isEmpty()) {
            String lines = Stream.concat(Stream.of(free), files.stream()).collect(Collectors.joining("\n"));
            Durable.replace(note(), lines.getBytes(StandardCharsets.UTF_8));
        }
        driver.setAside(guest, free, driver.divergence(guest, ""));
    }

    /** Copies those files that the new live volume lacks. Nothing if that was done. The guest must not run. */
    public void copyBack() throws IOException {
        if (!Files.exists(note())
                || !driver.hasLive(guest)
                || driver.whyUnusable(guest).isPresent()) {
            return;
        }
        List<String> lines = Files.readAllLines(note());
        Path live = driver.livePath(guest);
        Path branch = new VolumeLayout(guest, live.getParent()).aside().resolve(lines.getFirst());
        for (String file : lines.subList(1, lines.size())) {
            if (!SnapshotContent.hasData(new FolderCheck(live), file)
                    && SnapshotContent.hasData(new FolderCheck(branch), file)) {
                copy(inside(branch, file), inside(live, file));
            }
        }
        Files.delete(note());
        Durable.sync(note().getParent());
    }

    /** The machine's user may have made links, which this process must not follow. */
    private static Path inside(Path volume, String file) throws IOException {
        Path path = volume.resolve(file);
        for (Path above = path.getParent(); !above.equals(volume); above = above.getParent()) {
            if (Files.exists(above, NOFOLLOW_LINKS) && !Files.isDirectory(above, NOFOLLOW_LINKS)) {
                throw new IOException(above + " must be a folder");
            }
        }
        return path;
    }

    private static void copy(Path from, Path to) throws IOException {
        Path partial = Durable.createDirectory(to.getParent()).resolve(to.getFileName() + ".new");
        Files.deleteIfExists(partial);
        Command.Result copied = Command.of("cp", "-p", "--reflink=auto", "--", from.toString(), partial.toString())
                .withErrors()
                .unlimited()
                .run();
        if (!copied.succeeded()) {
            Files.deleteIfExists(partial);
            throw new IOException("cannot copy " + from + ", which keeps its data: "
                    + copied.output().strip());
        }
        Durable.sync(partial);
        Durable.rename(partial, to);
    }

    private Path note() {
        return driver.livePath(guest).resolveSibling("live.kept");
    }
}
