package dev.holdfast.recovery;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets the account of a guest reach the guest's data. A node that systemd started makes its folders for root alone: those
 * above the data can then be passed, not listed, and what lies beside them stays closed.
 */
final class DataFolder {

    /** Folders below it are Holdfast's, as those of the node are. */
    private static final Path PACKAGE = Path.of("/var/lib/holdfast");

    private static final Set<PosixFilePermission> OTHERS = EnumSet.of(
            PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE, PosixFilePermission.OTHERS_EXECUTE);

    private final Path live;
    private final Account account;
    private final Path packages;

    /** @param live {@code NODE/volumes/GUEST/live} */
    DataFolder(Path live, Account account) {
        this(live, account, PACKAGE);
    }

    DataFolder(Path live, Account account, Path packages) {
        this.live = live.toAbsolutePath().normalize();
        this.account = account;
        this.packages = packages;
    }

    /**
     * Gives the account a folder that holds nothing yet, and a way to it.
     *
     * @param firstStart whether no guest has ever run in it: then it also gets what was imported and belongs to root
     * @throws IOException if it cannot enter the folder all the same; says what to do
     */
    void open(boolean firstStart) throws IOException {
        if (isEmpty()) {
            give(live);
            Files.setPosixFilePermissions(live, PosixFilePermissions.fromString("rwx------"));
        } else if (firstStart) {
            giveAllOfRoot();
        }
        // Guests that start together would close each other's ways.
        synchronized (DataFolder.class) {
            openWay();
        }
        String closed = firstClosed();
        if (closed.equals(live.toString())) {
            throw new Lack("has another number for the guest's user",
                    "user %d cannot enter the guest's data, which belongs to another user: chown -R %d:%d %s"
                    .formatted(account.user(), account.user(), account.group(), live));
        }
        if (!closed.isEmpty()) {
            throw new Lack("does not let the guest reach its data", "user %d cannot reach the guest's data at %s: %s, or keep the node's folder elsewhere"
                    .formatted(account.user(), live, opening(Path.of(closed))));
        }
    }

    /** What lets the account pass and nobody else. Of an owner the kernel asks the first three bits alone (acl(5)). */
    private String opening(Path closed) throws IOException {
        boolean isOwner = Files.getAttribute(closed, "unix:uid").equals((int) account.user());
        return isOwner ? "chmod u+x " + closed : "setfacl -m u:%d:x %s (package acl)".formatted(account.user(), closed);
    }

    /** The outermost folder that the account cannot enter, as the kernel says: it knows of more than modes. */
    private String firstClosed() throws IOException {
        List<String> command = new ArrayList<>(List.of("setpriv"));
        command.addAll(account.options());
        command.addAll(List.of("/bin/sh", "-c", "for each; do [ -x \"$each\" ] || { echo \"$each\"; exit; }; done", "sh"));
        for (int names = 1; names <= live.getNameCount(); names++) {
            command.add(live.getRoot().resolve(live.subpath(0, names)).toString());
        }
        Command.Result asked = Command.of(command).withErrors().unlimited().run();
        String said = asked.output().strip();
        if (!asked.succeeded()) {
            throw new IOException("cannot switch to user %d: %s".formatted(account.user(), said));
        }
        return said;
    }

    private void giveAllOfRoot() throws IOException {
        try (Stream<Path> all = Files.walk(live)) {
            for (Path each : (Iterable<Path>) all::iterator) {
                if (Files.getAttribute(each, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0)) {
                    give(each);
                }
            }
        }
    }

    private void give(Path path) throws IOException {
        Files.setAttribute(path, "unix:gid", (int) account.group(), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:uid", (int) account.user(), LinkOption.NOFOLLOW_LINKS);
    }

    private boolean isEmpty() throws IOException {
        try (Stream<Path> content = Files.list(live)) {
            return content.findAny().isEmpty();
        }
    }

    /** From the innermost to the outermost: at no moment can anybody pass to more than the data. */
    private void openWay() throws IOException {
        List<Path> way = way();
        for (int i = 0; i < way.size(); i++) {
            boolean wasClosed = false;
            for (Path above : way.subList(i, way.size())) {
                wasClosed |= !modeOf(above).contains(PosixFilePermission.OTHERS_EXECUTE);
            }
            if (wasClosed) {
                closeAllBut(i == 0 ? live : way.get(i - 1), way.get(i));
                Set<PosixFilePermission> mode = modeOf(way.get(i));
                mode.removeAll(OTHERS);
                mode.add(PosixFilePermission.OTHERS_EXECUTE);
                Files.setPosixFilePermissions(way.get(i), mode);
            }
        }
    }

    /** The folders above the data that are Holdfast's, the innermost first. */
    private List<Path> way() {
        Path node = live.getParent().getParent().getParent();
        List<Path> way = new ArrayList<>();
        for (Path each = live.getParent(); each != null; each = each.getParent()) {
            if (each.startsWith(node) || each.startsWith(packages)) {
                way.add(each);
            }
        }
        return way;
    }

    /** What others may pass and not look into is the way to another guest's data. */
    private static void closeAllBut(Path open, Path folder) throws IOException {
        for (Path each : FileTree.children(folder)) {
            if (!each.equals(open) && !Files.isSymbolicLink(each)) {
                closeUnlessWay(each);
            }
        }
    }

    private static void closeUnlessWay(Path path) throws IOException {
        try {
            Set<PosixFilePermission> mode = modeOf(path);
            boolean isWay = Files.isDirectory(path) && mode.contains(PosixFilePermission.OTHERS_EXECUTE)
                    && !mode.contains(PosixFilePermission.OTHERS_READ) && !mode.contains(PosixFilePermission.OTHERS_WRITE);
            if (!isWay && mode.removeAll(OTHERS)) {
                Files.setPosixFilePermissions(path, mode);
            }
        } catch (NoSuchFileException gone) {
            // A temporary file of the running node.
        }
    }

    private static Set<PosixFilePermission> modeOf(Path path) throws IOException {
        return EnumSet.copyOf(Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS));
    }
}
