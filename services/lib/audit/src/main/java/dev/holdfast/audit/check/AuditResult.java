package dev.holdfast.audit.check;

import java.util.List;

/**
 * What an audit found.
 *
 * @param entries entries read
 * @param from number of the first entry whose own hash could be checked; 0 if none could
 * @param to number of the last entry read
 * @param checkpoints whole checkpoints whose hash is right
 * @param signatures operators' signatures that were confirmed
 * @param signedByNodes beats and reports that were verified as signed by the node in whose name they speak
 * @param refusedRightly those of which it was verified that they are not
 * @param firstBad number of the first entry that is not right, or is missing; 0 if all is well
 * @param reason what is wrong with it; null if all is well
 * @param missing entries before the first one, if the cluster did not delete all of them itself; 0 if it begins where it should
 * @param notes what could not be checked, and why
 */
public record AuditResult(
        long entries, long from, long to, long checkpoints, long signatures, long signedByNodes,
        long refusedRightly, long firstBad, String reason, long missing,
        List<String> notes) {

    public AuditResult {
        notes = List.copyOf(notes);
    }

    public boolean isOk() {
        return reason == null;
    }
}
