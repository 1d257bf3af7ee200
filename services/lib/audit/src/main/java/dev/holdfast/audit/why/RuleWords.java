package dev.holdfast.audit.why;

import dev.holdfast.core.event.Rule;

/** Rules in the words of an operator. */
public final class RuleWords {

    private RuleWords() {}

    public static String of(Rule rule) {
        return switch (rule) {
            case R1_INCARNATION -> "a new incarnation of a node starts only when nothing of the old one runs";
            case R6_SILENCE -> "two other voters confirmed that the node was silent for longer than lease, watchdog and margin, "
                    + "and promised it nothing more: by then the node's own watchdog had stopped everything on it";
            case SIGNATURE -> "a record counts as a node's only if the node's key signed it";
            case R7_IGNORED -> "a fenced incarnation is ignored for ever, as a node and as a witness";
            case R8_POSSIBLE_RUNNERS -> "a guest starts only when no other copy can be running; only a report, a fence or a "
                    + "new incarnation of the node proves that, never a timeout";
            case R10_FREEZE -> "the heartbeat log could not be trusted: nothing starts while the cluster is frozen";
            case R11_PROMOTION -> "a promotion is valid for one guest, one epoch and one incarnation of a node";
            case POWER_OFF -> "the power was confirmed off";
            case SUSPECT -> "two other voters sent several heartbeats while the node sent none; this is "
                    + "only a warning and starts nothing";
            case OWN_REPORT -> "the node reported it";
            case MAJORITY -> "more than half of the voters must be live";
            case COLD_START -> "after a cold start the cluster waits for the node that last ran the guest";
            case PLACEMENT -> "the node is chosen by newest copy, then by preference, then by load";
            case RESTART_POLICY -> "the guest's restart policy";
            case RETENTION -> "a divergent branch is kept as long as the guest's specification says";
            case OPERATOR -> "an operator asked for it";
            case PROBE -> "the guest's probe reported it";
            case POOL -> "the health and free space of the node's disk or pool";
            case TROUBLE -> "what stays wrong needs a person; a trouble or a claim ends when its subject has been well "
                    + "for the settling time";
            case POWER_FENCING -> "only the log orders a cut of power, and only by a tested level";
            case ROLES -> "the leading roles leave the busiest node";
            case WATCHDOG -> "a watchdog device must reset its host in time";
            case PROMISES -> "a node without heartbeats loses its promises only if its fence helps a guest, and one that keeps crashing "
                    + "gives its guests away";
            case LOG_GAP -> "a longer gap of the log raises the lease of profile quick";
            case BACKUP -> "a node that holds a replica and does not run the guest backs it up; a test restore proves a backup";
            case ALERT -> "one live node sends each alert; another is named if it fails or does not report within 60 s";
        };
    }
}
