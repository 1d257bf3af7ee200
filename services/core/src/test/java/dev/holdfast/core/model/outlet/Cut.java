package dev.holdfast.core.model.outlet;

/**
 * An order on its way. It goes on whatever the log decides meanwhile, and may hang at any step for ever.
 *
 * @param incarnation the one that the order names
 * @param next index of its next step; {@link #OVER} if there is none
 * @param reported whether its report "off" was written. It may be read at any time, and again
 */
record Cut(int incarnation, int next, boolean reported) {

    static final int OVER = -1;

    boolean isOver() {
        return next == OVER;
    }
}
