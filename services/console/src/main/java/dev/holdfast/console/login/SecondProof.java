package dev.holdfast.console.login;

import dev.holdfast.cluster.wire.Admission;

/**
 * What a code was traded for at a login.
 *
 * @param factor the id of its factor; empty without a code
 * @param ticket only ever in memory, like the password
 */
record SecondProof(String factor, String ticket) {

    static final SecondProof NONE = new SecondProof("", "");

    static SecondProof of(Admission admission) {
        return admission instanceof Admission.Granted granted
                ? new SecondProof(granted.factor(), granted.ticket())
                : NONE;
    }

    @Override
    public String toString() {
        return "factor '" + factor + "'";
    }
}
