package dev.holdfast.storage.manifest;

import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.spill.Codec;
import dev.holdfast.storage.spill.SpillMap;
import java.util.List;
import java.util.Optional;

/**
 * What a list of entries must hold before a single file is written from it. Because a parent must be a directory of
 * the same list, no entry can be reached through a symbolic link or lie inside the parts of a file.
 */
public final class EntryRules {

    private static final int MAX_NAME = 255;
    private static final int MAX_PATH = 4000;
    private static final String FOLDER = "d";
    private static final String FILE = "f";
    private static final String OTHER = "o";

    private EntryRules() {}

    public static void check(Form form, List<Entry> entries) throws InvalidManifest {
        if (entries.isEmpty() || !(entries.getFirst() instanceof Directory root) || !root.path().isEmpty()) {
            throw new InvalidManifest("manifest: the first entry is not the volume itself");
        }
        SpillMap<String> kinds = new SpillMap<>(Codec.TEXT);
        kinds.add("", FOLDER);
        String checkedParent = "";
        for (Entry entry : entries.subList(1, entries.size())) {
            String path = entry.path();
            checkNames(form, path);
            if (!parent(path).equals(checkedParent) && !FOLDER.equals(kinds.get(parent(path)))) {
                throw invalid(path, "its parent is not a directory named before it");
            }
            checkedParent = parent(path);
            boolean isLinkable = entry instanceof RegularFile && form == Form.COMPLETE;
            if (kinds.put(path, entry instanceof Directory ? FOLDER : isLinkable ? FILE : OTHER) != null) {
                throw invalid(path, "named twice");
            }
            if (entry instanceof HardLink link && !FILE.equals(kinds.get(link.file()))) {
                throw invalid(path, "it is a link to '" + Names.readable(link.file()) + "', which is not a file listed before it");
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
