package dev.holdfast.core.retention;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How long the records of one topic are kept, and where it ended at moments of log time: whatever stood before such an end
 * is at least as old as that moment.
 *
 * @param period records are kept for so much log time, and then for up to a 64th of it more; null for ever
 * @param deleted offset before which records are deleted
 * @param marks the oldest first; few, since they are filed in 4 KB
 * @param cut offset before which records were deleted for want of room; 0 once all of them had their time
 */
public record Kept(Duration period, long deleted, List<Mark> marks, long cut) {

    private static final int MARKS = 64;
    private static final String FOR_EVER = "ever";
    private static final String CUT = "cut:";

    /** Where the topic ended at that time by the {@link LogClock}. */
    public record Mark(Duration at, long end) {}

    public Kept {
        marks = List.copyOf(marks);
    }

    /** A topic that is seen for the first time: its age is not known, so it counts from now on. */
    public static Kept first(Duration period, long start) {
        return new Kept(period, start, List.of(), 0);
    }

    public Kept during(Duration other) {
        return new Kept(other, deleted, marks, cut);
    }

    /**
     * What follows from a look at the topic: more may be due to be deleted.
     *
     * @param now by the log's clock, read after the end
     */
    public Kept after(Duration now, long end) {
        if (period == null) {
            return new Kept(null, deleted, List.of(), cut);
        }
        Duration step = period.dividedBy(MARKS);
        long due = deleted;
        long old = 0;
        List<Mark> left = new ArrayList<>();
        for (Mark filed : marks) {
            // One that lies ahead is of a clock that was lost: it counts anew from now.
            Mark mark = filed.at().compareTo(now) > 0 ? new Mark(now, filed.end()) : filed;
            if (now.minus(mark.at()).compareTo(period) >= 0) {
                old = mark.end();
                due = Math.max(due, old);
            } else if (left.isEmpty() || mark.at().minus(left.getLast().at()).compareTo(step) >= 0) {
                left.add(mark);
            }
        }
        long known = left.isEmpty() ? due : left.getLast().end();
        if (end > known && (left.isEmpty() || now.minus(left.getLast().at()).compareTo(step) >= 0)) {
            left.add(new Mark(now, end));
        }
        return new Kept(period, due, left, old >= cut ? 0 : cut);
    }

    /**
     * Without a 64th of its records, the oldest, for want of room; the same if they are not known to be older than {@code least}.
     */
    public Kept shortened(Duration now, Duration least) {
        if (marks.isEmpty() || now.minus(marks.getFirst().at()).compareTo(least) < 0) {
            return this;
        }
        long piece = Math.max(1, (marks.getLast().end() - deleted) / MARKS);
        long until = Math.min(deleted + piece, marks.getFirst().end());
        return new Kept(period, until, marks.stream().filter(mark -> mark.end() > until).toList(), until);
    }

    /** Period and marks in one line, in milliseconds, and what was cut: {@code 604800000 0:0 9450000:56700 cut:7}. */
    public String text() {
        return (period == null ? FOR_EVER : String.valueOf(period.toMillis())) + marks.stream()
                .map(mark -> " " + mark.at().toMillis() + ":" + mark.end())
                .collect(Collectors.joining()) + (cut == 0 ? "" : " " + CUT + cut);
    }

    /** @throws IllegalArgumentException if that is no such line */
    public static Kept parse(String text, long deleted) {
        String[] words = text.split(" ");
        List<Mark> marks = new ArrayList<>();
        long cut = 0;
        for (int i = 1; i < words.length; i++) {
            if (words[i].startsWith(CUT)) {
                cut = Long.parseLong(words[i].substring(CUT.length()));
                continue;
            }
            int colon = words[i].indexOf(':');
            if (colon < 1) {
                throw new IllegalArgumentException("'" + words[i] + "' is not MILLISECONDS:OFFSET");
            }
            marks.add(new Mark(
                    Duration.ofMillis(Long.parseLong(words[i].substring(0, colon))),
                    Long.parseLong(words[i].substring(colon + 1))));
        }
        Duration period = words[0].equals(FOR_EVER) ? null : Duration.ofMillis(Long.parseLong(words[0]));
        return new Kept(period, deleted, marks, cut);
    }
}
