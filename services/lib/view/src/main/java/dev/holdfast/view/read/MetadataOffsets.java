package dev.holdfast.view.read;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How far the voters' brokers have read the controller's log, as far as they have answered. */
final class MetadataOffsets {

    /** An idle controller writes so many records in a second, and fencing a broker takes more. */
    private static final long USUAL_LAG = 4;

    private final List<String> voters;
    private final Map<String, Long> offsets = new HashMap<>();

    MetadataOffsets(List<String> voters) {
        this.voters = voters;
    }

    void put(String voter, long offset) {
        offsets.put(voter, offset);
    }

    /** If so, at least one of them hears the controller, if there is one. */
    boolean isMajorityCurrent() {
        return isMajority(current());
    }

    /** Never less than a majority, so that a consumer that has lost all connections finds any cluster that works again. */
    List<String> bootstrap() {
        if (isMajorityCurrent()) {
            return current();
        }
        List<String> notBehind =
                voters.stream().filter(voter -> !isBehind(voter)).toList();
        return isMajority(notBehind) ? notBehind : voters;
    }

    private List<String> current() {
        return voters.stream()
                .filter(voter -> offsets.containsKey(voter) && !isBehind(voter))
                .toList();
    }

    private boolean isBehind(String voter) {
        return offsets.containsKey(voter) && Collections.max(offsets.values()) - offsets.get(voter) > USUAL_LAG;
    }

    private boolean isMajority(List<String> some) {
        return some.size() > voters.size() / 2;
    }
}
