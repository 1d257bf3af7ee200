package dev.holdfast.core.event;

/** The rule by which something was decided; the R-numbers are those of docs/protocol.md. */
public enum Rule {
    /** A newer incarnation discharges the older. */
    R1_INCARNATION,
    /** K witnesses proved a silence longer than lease + watchdog + margin. */
    R6_SILENCE,
    /** A fenced or superseded incarnation is ignored for ever. */
    R7_IGNORED,
    /** A record counts as a node's only if the node's key signed it, in a cluster whose settings name keys. */
    SIGNATURE,
    /** A start needs an empty set of possible runners; discharge only by report, fence or newer incarnation. */
    R8_POSSIBLE_RUNNERS,
    /** The log itself is in doubt, or is sound again. */
    R10_FREEZE,
    /** A volume changes hands only for (guest, epoch, incarnation). */
    R11_PROMOTION,
    /** Power confirmed off by a person, or read off by a fence agent. */
    POWER_OFF,
    /** K witnesses sent several beats on a moving log while a node sent none. */
    SUSPECT,
    /** A node's own word about itself. */
    OWN_REPORT,
    /** More than half of the voters must be live for decisions. */
    MAJORITY,
    /** After the whole cluster was down the last writer of a guest is waited for. */
    COLD_START,
    /** Where a guest goes. */
    PLACEMENT,
    /** What the pool of a node's volumes is fit for, by the node's own report: who may come, and who leaves. */
    POOL,
    /** Restart in place, relocation, error. */
    RESTART_POLICY,
    /** What diverged is kept for so long and no longer, by the guest's specification. */
    RETENTION,
    /** A person asked for it. */
    OPERATOR,
    /** The guest's probe. */
    PROBE,
    /** What stays wrong needs a person, until it has been well for the settling time. */
    TROUBLE,
    /** One live node sends each message; another is named if it fails or does not report. */
    ALERT,
    /** A node that holds a replica and does not run the guest backs it up; backups are proven. */
    BACKUP,
    /** Only the log orders a cut of power, and only by a tested level: F2 to F11. */
    POWER_FENCING,
    /** The leading roles leave the busiest node. */
    ROLES,
    /** A watchdog device must reset its machine in time. */
    WATCHDOG,
    /** A longer gap of the log raises the lease of profile quick. */
    LOG_GAP,
    /** A node that sends no heartbeats to a moving log gets promises for a limited time: V7. */
    PROMISES
}
