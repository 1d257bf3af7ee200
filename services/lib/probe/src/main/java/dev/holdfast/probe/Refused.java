package dev.holdfast.probe;

import java.io.IOException;

/** A question failed in a way that a restart of the guest would not mend. */
final class Refused extends IOException {

    Refused(String reason) {
        super(reason);
    }

    /** The node lacks something to ask the guest. */
    static Refused notAsked(String why) {
        return new Refused("the probe cannot run on this node: " + why);
    }
}
