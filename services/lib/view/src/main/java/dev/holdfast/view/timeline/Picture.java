package dev.holdfast.view.timeline;

import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.timeline.Lanes.Span;
import dev.holdfast.view.receipt.Sheet;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Lanes as a picture that needs no other file. Its templates get their measures from here, in pixels. */
public record Picture(Lanes lanes, String title, ZoneId zone) {

    static final int WIDTH = 1_200;
    static final int LEFT = 130;

    private static final int RIGHT = 24;
    private static final int TOP = 64;
    private static final int LANE_HEIGHT = 38;
    private static final double LETTER_WIDTH = 6.4;
    private static final int TEXT_MARGINS = 8;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

    public String svg() {
        return Sheet.render("timeline/picture.jte", this);
    }

    /** A page with the picture and the list of decisions. */
    public String html() {
        return Sheet.render("timeline/page.jte", this);
    }

    Axis axis() {
        return new Axis(lanes.from(), lanes.to(), zone);
    }

    /** The top of the lane with that index. */
    static int top(int lane) {
        return TOP + LANE_HEIGHT * lane;
    }

    double left(Instant at) {
        return rounded(LEFT + Math.clamp(axis().share(at), 0, 1) * (WIDTH - LEFT - RIGHT));
    }

    double width(Span span) {
        return rounded(Math.max(1, left(span.to()) - left(span.from())));
    }

    boolean fitsItsText(Span span) {
        return width(span) > LETTER_WIDTH * span.says().length() + TEXT_MARGINS;
    }

    String time(Instant at) {
        return TIME.format(at.atZone(zone));
    }

    private static double rounded(double pixels) {
        return Math.round(pixels * 10) / 10.0;
    }
}
