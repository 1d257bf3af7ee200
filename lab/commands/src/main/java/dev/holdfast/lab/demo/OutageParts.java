package dev.holdfast.lab.demo;

import java.util.ArrayList;
import java.util.List;

/** An outage in its phases, in tenths of a second. The phases add up to the whole, also as they are printed. */
record OutageParts(long tenths, List<Part> parts) {

    /** The end of a phase, in milliseconds from the kill; null if it did not come to that. */
    record Mark(String phase, Long millis) {}

    /** A phase and its length. */
    record Part(String phase, long tenths) {}

    /**
     * A decision can be logged after the guest has answered: its phase then ends with the outage.
     *
     * @param fromMillis the client's last answer before the outage, from the kill
     * @param last the phase from the last mark to the end
     */
    static OutageParts of(long fromMillis, long lengthMillis, List<Mark> marks, String last) {
        long whole = Math.round(lengthMillis / 100.0);
        List<Part> parts = new ArrayList<>();
        long begin = 0;
        for (Mark mark : marks) {
            if (mark.millis() != null) {
                long end = Math.clamp(Math.round((mark.millis() - fromMillis) / 100.0), begin, whole);
                parts.add(new Part(mark.phase(), end - begin));
                begin = end;
            }
        }
        parts.add(new Part(last, whole - begin));
        return new OutageParts(whole, parts);
    }

    static String seconds(long tenths) {
        return "%3d.%d s".formatted(tenths / 10, tenths % 10);
    }
}
