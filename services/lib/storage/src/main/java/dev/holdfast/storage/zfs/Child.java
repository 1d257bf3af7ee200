package dev.holdfast.storage.zfs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A child dataset as a snapshot of its volume has it: both were taken at one moment and count only together.
 *
 * @param path below the volume's own dataset, for example {@code data} or {@code log/wal}
 * @param guid of the child's snapshot, which has the name of the volume's
 */
record Child(String path, String guid) {

    /** Some ZFS keeps no longer text in a property, and there is more to file with it. */
    static final int MAX_TEXT = 800;

    private static final Pattern GUID = Pattern.compile("[0-9]{1,20}");

    Child {
        new DatasetName("volume/" + path);
        if (!GUID.matcher(guid).matches()) {
            throw new IllegalArgumentException("'" + guid + "' is not a snapshot GUID");
        }
    }

    static String encode(List<Child> children) {
        return children.stream().map(child -> child.path() + "=" + child.guid()).collect(Collectors.joining(" "));
    }

    /**
     * @param text empty for none
     * @throws IllegalArgumentException if the text was not made by {@link #encode}
     */
    static List<Child> decode(String text) {
        List<Child> children = new ArrayList<>();
        for (String word : text.isEmpty() ? new String[0] : text.split(" ")) {
            String[] pair = word.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException("'" + text + "' names no children of a snapshot");
            }
            children.add(new Child(pair[0], pair[1]));
        }
        return children;
    }
}
