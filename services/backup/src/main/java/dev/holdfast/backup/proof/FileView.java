package dev.holdfast.backup.proof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The node's files as a copy sees them. It starts from nothing, and gets, read-only, the system's folders and the programs and
 * files that the guest names. Any other folder that the guest names is not in the backup: the copy gets an empty one in its place.
 */
final class FileView {

    private static final List<String> SYSTEM = List.of("/usr", "/etc", "/bin", "/sbin", "/lib", "/lib32", "/lib64");
    private static final List<String> SCRATCH = List.of("/tmp", "/run", "/dev/shm", "/var/tmp", "/var/log");
    /** Services expect their own folders in these. */
    private static final List<String> WITH_FOLDERS = List.of("/run", "/var/log");

    private static final Pattern NEVER = Pattern.compile("/|/(proc|sys|dev|run|holdfast)(/.*)?");
    private static final Pattern TOO_WIDE =
            Pattern.compile("/|/(tmp|root|srv|mnt|media|opt|boot)|/(home|var)(/[^/]+)?");
    private static final long SCRATCH_BYTES = 256L << 20;
    private static final int MOST_EMPTY_FOLDERS = 64;
    private static final int MOST_FOLDERS_IN_ONE = 200;

    private enum Kind {
        SYSTEM,
        SHOWN,
        EMPTY
    }

    /** Sorted, so that a folder comes before what is in it. */
    private final Map<Path, Kind> mounts = new TreeMap<>();

    private final Map<Path, Path> links = new TreeMap<>();
    private final List<Path> hidden = new ArrayList<>();

    /**
     * @param own the Java and the class path that ask the probe
     * @param privateFolders nothing of these is shown but {@code own}
     */
    FileView(NamedPaths named, List<Path> own, List<Path> privateFolders) throws IOException {
        for (Path folder : existing(privateFolders)) {
            hidden.add(folder.toRealPath());
        }
        for (Path folder : existing(SYSTEM.stream().map(Path::of).toList())) {
            mounts.put(real(folder), Kind.SYSTEM);
        }
        links.put(Path.of("/var/run"), Path.of("/run"));
        SCRATCH.forEach(folder -> mounts.put(Path.of(folder), Kind.EMPTY));
        for (Path path : existing(named.code())) {
            showWithNeighbours(real(path), false);
        }
        hidden.stream().filter(this::shows).forEach(folder -> mounts.put(folder, Kind.EMPTY));
        for (Path path : existing(own)) {
            showWithNeighbours(real(path), true);
        }
        for (Path path : named.other()) {
            if (!NEVER.matcher(path.toString()).matches()) {
                showOrReplace(real(path));
            }
        }
    }

    /** Whether the copy sees the node's own file at that path. */
    boolean shows(Path path) {
        for (Path each = path; each != null; each = each.getParent()) {
            if (mounts.containsKey(each)) {
                return mounts.get(each) != Kind.EMPTY;
            }
        }
        return false;
    }

    /** What is shown beside the system's folders. */
    List<Path> shown() {
        return of(Kind.SHOWN);
    }

    /** The folders in memory that the copy may write to. */
    List<Path> scratch() {
        return of(Kind.EMPTY);
    }

    /** For bwrap(1). */
    List<String> arguments() throws IOException {
        List<String> all = new ArrayList<>();
        for (Map.Entry<Path, Kind> mount : mounts.entrySet()) {
            String path = mount.getKey().toString();
            if (mount.getValue() == Kind.EMPTY) {
                all.addAll(List.of("--perms", "1777", "--size", Long.toString(SCRATCH_BYTES), "--tmpfs", path));
                foldersIn(mount.getKey())
                        .forEach(folder -> all.addAll(List.of("--perms", "1777", "--dir", folder.toString())));
            } else {
                // The folders that a bind makes by itself are closed to other users.
                all.addAll(List.of("--dir", mount.getKey().getParent().toString(), "--ro-bind", path, path));
            }
        }
        links.forEach((link, target) -> {
            if (!shows(link) && !mounts.containsKey(link)) {
                all.addAll(
                        List.of("--dir", link.getParent().toString(), "--symlink", target.toString(), link.toString()));
            }
        });
        return all;
    }

    private static List<Path> foldersIn(Path folder) throws IOException {
        if (!WITH_FOLDERS.contains(folder.toString()) || !Files.isReadable(folder)) {
            return List.of();
        }
        try (Stream<Path> content = Files.list(folder)) {
            return content.filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                    .limit(MOST_FOLDERS_IN_ONE)
                    .toList();
        }
    }

    private List<Path> of(Kind kind) {
        return mounts.keySet().stream().filter(path -> mounts.get(path) == kind).toList();
    }

    private static List<Path> existing(Collection<Path> paths) {
        return paths.stream()
                .map(path -> path.toAbsolutePath().normalize())
                .filter(Files::exists)
                .toList();
    }

    /** The path without links; the copy gets each link on the way. */
    private Path real(Path path) throws IOException {
        Path real = path.getRoot();
        for (Path name : path) {
            real = real.resolve(name);
            if (Files.isSymbolicLink(real) && Files.exists(real)) {
                Path target = real.toRealPath();
                links.put(real, target);
                real = target;
            }
        }
        return real;
    }

    /** A program in {@code bin} needs the folder above, any other file the folder that it is in. */
    private void showWithNeighbours(Path path, boolean own) throws IOException {
        if (shows(path) || NEVER.matcher(path.toString()).matches() || !own && isHidden(path)) {
            return;
        }
        Path folder = Files.isDirectory(path) ? path : path.getParent();
        List<Path> choices = folder.endsWith("bin") || folder.endsWith("sbin")
                ? List.of(folder.getParent(), folder)
                : List.of(folder);
        for (Path choice : choices) {
            boolean open = Files.getPosixFilePermissions(choice).contains(PosixFilePermission.OTHERS_EXECUTE);
            if ((open || choice.equals(path))
                    && !hidden.contains(choice)
                    && !TOO_WIDE.matcher(choice.toString()).matches()) {
                mounts.put(choice, Kind.SHOWN);
                hidden.stream().filter(each -> each.startsWith(choice)).forEach(each -> mounts.put(each, Kind.EMPTY));
                return;
            }
        }
        if (Files.isRegularFile(path)) {
            mounts.put(path, Kind.SHOWN);
        }
    }

    private void showOrReplace(Path path) {
        if (shows(path) || NEVER.matcher(path.toString()).matches()) {
            return;
        }
        if (Files.isRegularFile(path) && !isHidden(path)) {
            mounts.put(path, Kind.SHOWN);
            return;
        }
        Path folder = Files.isDirectory(path) ? path : path.getParent();
        if (folder.getParent() != null
                && !Files.isRegularFile(folder)
                && scratch().size() < MOST_EMPTY_FOLDERS) {
            mounts.putIfAbsent(folder, Kind.EMPTY);
        }
    }

    private boolean isHidden(Path path) {
        return hidden.stream().anyMatch(path::startsWith);
    }
}
