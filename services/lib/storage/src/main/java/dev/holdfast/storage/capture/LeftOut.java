package dev.holdfast.storage.capture;

import dev.holdfast.core.message.ReplicaReport.SnapshotTaken;
import dev.holdfast.host.file.Names;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The files that a snapshot cannot hold, each with the reason. The others are copied all the same. */
public final class LeftOut {

    private static final int NAMED = 3;
    private static final int LONGEST = 200;

    private final Map<String, String> reasons = new ConcurrentSkipListMap<>();

    public void add(String path, String reason) {
        reasons.put(path, reason);
    }

    boolean contains(String path) {
        return reasons.containsKey(path);
    }

    private static String shortened(String path) {
        return path.length() <= LONGEST ? path : path.substring(0, LONGEST / 2) + "…" + path.substring(path.length() - LONGEST / 2);
    }

    /** One sentence that names the first few; null if nothing is left out. */
    public String summary() {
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
        int more = reasons.size() - NAMED;
        return more > 0 ? summary + "and " + more + " more" : summary.substring(0, summary.length() - 2);
    }
}
