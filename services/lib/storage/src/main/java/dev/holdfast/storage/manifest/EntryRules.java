package dev.holdfast.storage.manifest;

import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a list of entries must hold before a single file is written from it. Because a parent must be a directory of
 * the same list, no entry can be reached through a symbolic link or lie inside the parts of a file.
 */
public final class EntryRules {

    private static final int MAX_NAME = 255;
    private static final int MAX_PATH = 4000;

    private EntryRules() {}

    public static void check(Form form, List<Entry> entries) throws InvalidManifest {
        if (entries.isEmpty() || !(entries.getFirst() instanceof Directory root) || !root.path().isEmpty()) {
            throw new InvalidManifest("manifest: the first entry is not the volume itself");
        }
        Set<String> seen = new HashSet<>(Set.of(""));
        Set<String> directories = new HashSet<>(Set.of(""));
        Set<String> files = new HashSet<>();
        for (Entry entry : entries.subList(1, entries.size())) {
            String path = entry.path();
            checkNames(form, path);
            if (!directories.contains(parent(path))) {
                throw invalid(path, "its parent is not a directory named before it");
            }
            if (!seen.add(path)) {
                throw invalid(path, "named twice");
            }
            switch (entry) {
                case Directory directory -> directories.add(path);
                case RegularFile file when form == Form.COMPLETE -> files.add(path);
                case HardLink link when !files.contains(link.file()) -> throw invalid(
                        path, "it is a link to '" + Names.readable(link.file()) + "', which is not a file listed before it");
                default -> { }
            }
        }
    }

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static void checkNames(Form form, String path) throws InvalidManifest {
        Optional<String> unsuitable = whyUnsuitable(form, path);
        if (unsuitable.isPresent()) {
            throw invalid(path, unsuitable.get());
        }
    }

    /** Why a file of that path cannot be in a snapshot; empty if it can. */
    public static Optional<String> whyUnsuitable(Form form, String path) {
        if (path.length() > MAX_PATH) {
            return Optional.of("a path of " + path.length() + " bytes, the limit is " + MAX_PATH);
        }
        for (String name : path.split("/", -1)) {
            boolean wrong = name.isEmpty() || name.equals(".") || name.equals("..") || name.indexOf('\0') >= 0;
            if (wrong || name.length() > MAX_NAME) {
                return Optional.of("'" + Names.readable(name) + "' is not a valid file name");
            }
        }
        return form == Form.PLAIN && !Names.isPlainText(path)
                ? Optional.of("its name is not UTF-8: it is copied once every node runs this release, see 'schemas register'")
                : Optional.empty();
    }

    private static InvalidManifest invalid(String path, String why) {
        return new InvalidManifest("path '" + Names.readable(path) + "': " + why);
    }
}
