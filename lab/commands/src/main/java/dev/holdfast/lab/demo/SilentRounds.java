package dev.holdfast.lab.demo;

import dev.holdfast.core.message.Heartbeat;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;

/** How long nodes were silent as the decision maker counts it for patience: in rounds of a moving log. */
final class SilentRounds {

    private record Rounds(int count, long acked) {}

    private SilentRounds() {}

    /**
     * The most rounds that two witnesses both wrote while one node wrote nothing.
     *
     * @param beats of three voters, by offset
     */
    static int longest(SortedMap<Long, Heartbeat> beats) {
        Map<String, Long> lastOffsets = new HashMap<>();
        Map<String, Map<String, Rounds>> bySubject = new HashMap<>();
        int longest = 0;
        for (Map.Entry<Long, Heartbeat> entry : beats.entrySet()) {
            Heartbeat beat = entry.getValue();
            lastOffsets.put(beat.node(), entry.getKey());
            bySubject.put(beat.node(), new HashMap<>());
            for (Map.Entry<String, Map<String, Rounds>> subject : bySubject.entrySet()) {
                Map<String, Rounds> witnesses = subject.getValue();
                Rounds before = witnesses.getOrDefault(beat.node(), new Rounds(0, lastOffsets.get(subject.getKey())));
                if (beat.ackedOffset() > before.acked()) {
                    witnesses.put(beat.node(), new Rounds(before.count() + 1, beat.ackedOffset()));
                }
                if (witnesses.size() > 1) {
                    longest = Math.max(
                            longest,
                            witnesses.values().stream()
                                    .mapToInt(Rounds::count)
                                    .min()
                                    .orElseThrow());
                }
            }
        }
        return longest;
    }
}
