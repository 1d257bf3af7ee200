package dev.holdfast.backup.archive;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A name in a restic snapshot, as {@code restic ls} shows it.
 *
 * @param path from the top, with a leading slash; each byte that is not UTF-8 is U+FFFD
 * @param goMode as Go's os.FileMode
 */
record Node(String path, String type, long bytes, long goMode, String mtime) {

    private static final int GO_SETUID = 23;
    private static final int GO_SETGID = 22;
    private static final int GO_STICKY = 20;

    /** Hands on what {@code restic ls} lists with these further arguments: a folder, then what is in it. */
    static void list(Repository repository, String id, List<String> more, Consumer<Node> each)
            throws BackupException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("ls", "--json", id));
        arguments.addAll(more);
        AtomicBoolean found = new AtomicBoolean();
        repository.run(arguments, line -> {
            JsonNode json = parse(line);
            if (json.has("path")) {
                each.accept(new Node(
                        json.path("path").asText(),
                        json.path("type").asText(),
                        json.path("size").asLong(),
                        json.path("mode").asLong(),
                        json.path("mtime").asText()));
            } else if (json.has("tree")) {
                found.set(true);
            }
        });
        // restic only warns of a snapshot that it cannot load.
        if (!found.get()) {
            throw new BackupException(Kind.OTHER, "restic could not list the snapshot " + id + ". Try again.");
        }
    }

    private static JsonNode parse(String line) {
        try {
            return Description.JSON.readTree(line);
        } catch (JsonProcessingException remark) {
            return Description.JSON.missingNode();
        }
    }

    boolean isFile() {
        return type.equals("file");
    }

    boolean isFolder() {
        return type.equals("dir");
    }

    boolean isLink() {
        return type.equals("symlink");
    }

    /** @param name its path as the guest saw it */
    Archive.Entry entry(String name) {
        String kind = switch (type) {
            case "file" -> Browsing.FILE;
            case "dir" -> Browsing.FOLDER;
            case "symlink" -> "link";
            default -> "other";
        };
        long special =
                (goMode >> GO_SETUID & 1) << 11 | (goMode >> GO_SETGID & 1) << 10 | (goMode >> GO_STICKY & 1) << 9;
        return new Archive.Entry(name, kind, bytes, (int) (special | goMode & 0777), Repository.time(mtime));
    }
}
