package dev.holdfast.operations.support;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Copies configuration files and logs from the cluster's folder on this machine, by an allow list of names. */
public final class LocalFiles {

    /**
     * @param bytesPerLog of one log, together with its newest rotated file
     * @param bytesOfAllLogs before compression
     */
    public record Selection(int bytesPerLog, long bytesOfAllLogs, boolean withGuestLogs) {}

    private static final int CONFIG_BYTES = 256 * 1024;
    private static final Pattern NODE = Pattern.compile("[a-z][a-z0-9-]*");
    /** A process that runs only some of a node's services is named after them. */
    private static final Pattern OWN_LOG =
            Pattern.compile("(-?(node|guard|supervisor|links|broker|heartbeat|quorum|recovery|replication))+\\.log");

    private static final Pattern GUEST_LOG = Pattern.compile("guest-[a-z0-9-]+\\.log");

    private final ClusterFolder folder;
    private final Selection selection;
    private final Secrets secrets;
    private final BundleContents contents;
    private final List<Path> ownLogs = new ArrayList<>();
    private final List<Path> guestLogs = new ArrayList<>();
    private long room;

    public LocalFiles(ClusterFolder folder, Selection selection, Secrets secrets, BundleContents contents) {
        this.folder = folder;
        this.selection = selection;
        this.secrets = secrets;
        this.contents = contents;
        this.room = selection.bytesOfAllLogs();
    }

    /** The folders that hold a node.yaml. They are found also when cluster.yaml is damaged. */
    public static List<String> nodesIn(ClusterFolder folder) {
        try (Stream<Path> all = Files.list(folder.root())) {
            return all.map(each -> each.getFileName().toString())
                    .filter(name -> NODE.matcher(name).matches()
                            && exists(folder.node(name).nodeYaml()))
                    .toList();
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of();
        }
    }

    /** @param members the nodes that the cluster has, as far as that is known */
    public void addTo(SupportZip bundle, List<String> members) throws IOException {
        if (exists(folder.clusterYaml())) {
            add(bundle, folder.clusterYaml(), CONFIG_BYTES);
        }
        Set<String> nodes = new TreeSet<>(members);
        nodes.addAll(nodesIn(folder));
        for (String name : nodes) {
            NodeFolder node = folder.node(name);
            if (Files.isSymbolicLink(node.root())) {
                contents.missing(name + "/", FileTail.linkRefused(node.root()));
                continue;
            }
            if (exists(node.nodeYaml())) {
                add(bundle, node.nodeYaml(), CONFIG_BYTES);
            }
            findLogs(
                    node.logs(),
                    "Node " + name + " has no logs on this host. If it runs on another host, "
                            + "run 'holdfast support' there too.");
        }
        if (exists(folder.links())) {
            findLogs(folder.links(), null);
        }
        // The guests come last: when room is short, Holdfast's own logs matter more.
        for (Path log : Stream.concat(ownLogs.stream(), guestLogs.stream()).toList()) {
            addLog(bundle, log);
        }
    }

    /** @param ifNone why the logs are missing if there are none; null if none are expected */
    private void findLogs(Path logs, String ifNone) {
        if (Files.isSymbolicLink(logs)) {
            contents.missing(nameOf(logs) + "/", FileTail.linkRefused(logs));
            return;
        }
        try (Stream<Path> listed = Files.notExists(logs) ? Stream.empty() : Files.list(logs)) {
            List<Path> files = listed.sorted().toList();
            if (!ownLogs.addAll(named(OWN_LOG, files)) && ifNone != null) {
                contents.missing(nameOf(logs) + "/", ifNone);
            }
            if (selection.withGuestLogs()) {
                guestLogs.addAll(named(GUEST_LOG, files));
            }
        } catch (IOException | UncheckedIOException unreadable) {
            contents.missing(nameOf(logs) + "/", Reason.of(unreadable));
        }
    }

    /** A log that was just rotated is nearly empty, so the rotated file fills the rest of its share. */
    private void addLog(SupportZip bundle, Path log) throws IOException {
        String name = log.getFileName().toString();
        List<Path> files = Stream.of(name, name.replaceFirst("\\.log$", ".1.log"), name + ".1")
                .map(log::resolveSibling)
                .filter(LocalFiles::exists)
                .toList();
        int share = selection.bytesPerLog();
        for (Path file : files) {
            if (room <= 0) {
                contents.missing(
                        nameOf(file),
                        "The logs reached their limit of " + Size.of(selection.bytesOfAllLogs())
                                + ". Give a smaller --log-size.");
                return;
            }
            int allowed = (int) Math.min(share, room);
            int used = add(bundle, file, allowed);
            room -= used;
            share -= used;
            if (used == allowed) {
                return;
            }
        }
    }

    /** Returns how much of the allowance is used: all of it if the file was cut. */
    private int add(SupportZip bundle, Path file, int mostBytes) throws IOException {
        FileTail tail;
        try {
            tail = FileTail.read(file, mostBytes, secrets);
        } catch (IOException unreadable) {
            contents.missing(nameOf(file), Reason.of(unreadable));
            return 0;
        }
        String about = (tail.isCut() ? "newest part of " + Size.of(tail.size()) : "whole file") + ", last changed "
                + tail.modified().truncatedTo(ChronoUnit.SECONDS);
        bundle.add(nameOf(file), about, tail.bytes());
        return tail.isCut() ? mostBytes : tail.bytes().length;
    }

    private String nameOf(Path file) {
        return folder.root().relativize(file).toString();
    }

    private static List<Path> named(Pattern name, List<Path> files) {
        return files.stream()
                .filter(file -> name.matcher(file.getFileName().toString()).matches())
                .toList();
    }

    private static boolean exists(Path file) {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }
}
