package dev.holdfast.storage.capture;

import dev.holdfast.core.message.ReplicaReport.SnapshotTaken;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.spill.Codec;
import dev.holdfast.storage.spill.SpillMap;
import java.util.Map;
import java.util.TreeMap;

/** The files that a snapshot cannot hold, each with the reason. The others are copied all the same. */
public final class LeftOut {

    private static final int NAMED = 3;
    private static final int LONGEST = 200;

    private final Map<String, String> paths = new SpillMap<>(Codec.TEXT);
    /** Those that the summary names. */
    private final TreeMap<String, String> reasons = new TreeMap<>();

    public synchronized void add(String path, String reason) {
        paths.put(path, "");
        reasons.put(path, reason);
        if (reasons.size() > NAMED) {
            reasons.pollLastEntry();
        }
    }

    boolean contains(String path) {
        return paths.containsKey(path);
    }

    private static String shortened(String path) {
        return path.length() <= LONGEST ? path : path.substring(0, LONGEST / 2) + "…" + path.substring(path.length() - LONGEST / 2);
    }

    /** One sentence that names the first few; null if nothing is left out. */
    public synchronized String summary() {
        if (reasons.isEmpty()) {
            return null;
        }
        StringBuilder summary = new StringBuilder(SnapshotTaken.NOT_COPIED);
        reasons.entrySet().stream()
                .limit(NAMED)
                .forEach(file -> summary.append("'")
                        .append(shortened(Names.readable(file.getKey())))
                        .append("' (")
                        .append(file.getValue())
                        .append("), "));
        int more = paths.size() - NAMED;
        return more > 0 ? summary + "and " + more + " more" : summary.substring(0, summary.length() - 2);
    }
}
