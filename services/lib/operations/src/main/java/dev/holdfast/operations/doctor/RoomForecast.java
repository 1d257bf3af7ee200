package dev.holdfast.operations.doctor;

import dev.holdfast.core.retention.Kept;
import dev.holdfast.messaging.retention.LogDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How the log on one disk will grow, if it goes on as it did: each topic until its oldest records are deleted.
 *
 * @param perDay bytes by which it grows now; 0 if too little is known
 * @param full log time after which the disk is full; null if there is room for all that is kept
 */
record RoomForecast(long perDay, Duration full) {

    private static final Duration KNOWN_FOR = Duration.ofHours(1);
    /** Nobody plans a disk for longer. */
    private static final int DAYS = 1_000;

    /** @param days until the topic grows no more */
    private record Growth(double perDay, double days) {}

    /**
     * @param starts offset of the first record of each topic
     * @param ends offset after the last one
     * @param now by the log's clock
     */
    static RoomForecast of(LogDisk disk, Map<String, Kept> kept, Map<String, Long> starts, Map<String, Long> ends, Duration now) {
        List<Growth> growing = new ArrayList<>();
        kept.forEach((topic, each) -> {
            long records = ends.get(topic) - starts.get(topic);
            if (each.marks().isEmpty() || records <= 0) {
                return;
            }
            Kept.Mark oldest = each.marks().getFirst();
            Duration known = now.minus(oldest.at());
            if (known.compareTo(KNOWN_FOR) >= 0) {
                double bytesPerRecord = (double) disk.topics().getOrDefault(topic, 0L) / records;
                double perDay = bytesPerRecord * (ends.get(topic) - oldest.end()) / days(known);
                double left = each.period() == null ? DAYS : days(each.period()) - days(known);
                growing.add(new Growth(perDay, Math.max(0, left)));
            }
        });
        long perDay = Math.round(growing.stream().filter(each -> each.days() > 1).mapToDouble(Growth::perDay).sum());
        for (int day = 1; day <= DAYS; day++) {
            int after = day;
            double more = growing.stream().mapToDouble(each -> each.perDay() * Math.min(after, each.days())).sum();
            if (more > disk.free()) {
                return new RoomForecast(perDay, Duration.ofDays(day - 1L));
            }
        }
        return new RoomForecast(perDay, null);
    }

    private static double days(Duration duration) {
        return duration.toSeconds() / 86_400.0;
    }
}
