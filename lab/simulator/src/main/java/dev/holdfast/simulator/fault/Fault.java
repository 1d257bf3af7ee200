package dev.holdfast.simulator.fault;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;

/** Everything that can be made to go wrong, or be asked for at the wrong moment. */
public enum Fault {
    SLOW_LOG("slow-log", true, "records of a node reach the log seconds late, in order"),
    LOST_APPENDS("lost-appends", true, "some records of a node never reach the log"),
    SLOW_ACKS("slow-acks", true, "acknowledgements reach a node seconds late"),
    LOST_ACKS("lost-acks", true, "the log takes records of a node, which never hears of it"),
    PAUSE("pause", true, "a node's services stand still between a check and its act, or right after a first beat"),
    AGENT_CRASH("agent-crash", true, "a node's services die and come back within the boot"),
    STATE_LOST("state-lost", true, "a node's incarnation file is deleted, then its services die"),
    GUARD_DEATH("guard-death", true, "a node's guard dies, and its guests with it"),
    CUT_OUT("cut-out", true, "nothing of a node reaches the log; it still reads"),
    CUT_IN("cut-in", true, "a node hears nothing of the log, which still takes what it writes"),
    CUT_OFF("cut-off", true, "a node and the log are cut off from each other"),
    PEER_CUT("peer-cut", true, "two nodes cannot replicate to each other"),
    PAIR_CUT("pair-cut", true, "two nodes do not reach each other, and one may lead a part of the log; the others reach both"),
    POWER_LOSS("power-loss", true, "a node loses power and comes back later"),
    POWER_LOSS_MANY("power-loss-many", true, "several nodes lose power at once"),
    OUTAGE("outage", true, "the whole cluster loses power and comes back in any order"),
    COLD_START("cold-start", true, "the whole cluster loses power, and one machine stays away for longer than coldStartWait"),
    STALL("stall", true, "the log takes and gives nothing for a while"),
    DECIDER_KILLED("decider-killed", true, "the decision maker dies at any step; another one goes on from the changelog"),
    DECIDER_LAG("decider-lag", true, "the decision maker reads late"),
    CONSUMER_LAG("consumer-lag", true, "a node reads its orders late"),
    RE_READ("re-read", true, "a node reads old orders again"),
    DRIFT("drift", true, "a node's clock changes its rate, within rho"),
    SUSPEND("suspend", true, "a machine is suspended and comes back before its lease and watchdog are over"),
    START_HANGS("start-hangs", true, "a node's next start takes seconds"),
    STOP_HANGS("stop-hangs", true, "a guest does not end when it is told to, but long after"),
    START_FAILS("start-fails", true, "a node's next starts fail half-way"),
    GUEST_CRASH("guest-crash", true, "a guest ends by itself"),
    GUEST_SILENT("guest-silent", true, "a guest runs and does not answer"),
    GUEST_REBOOTS("guest-reboots", true, "a guest reboots or updates inside: it lives, and does not answer for a while"),
    GUEST_SHUTS_DOWN("guest-shuts-down", true, "a guest is shut down from inside"),
    GUEST_BROKEN("guest-broken", true, "a guest crashes, and fails on every node for a while: it comes into error"),
    NODE_REFUSES("node-refuses", true, "a node lacks what its guests need and refuses every start; its own check may miss that"),
    REPLICATION_FAILS("replication-fails", true, "increments to a node fail"),
    REPLICATION_LAGS("replication-lags", true, "increments arrive seconds late, perhaps after a promotion"),
    POOL("pool", true, "a node's pool is degraded, full, faulted or unreadable for a while"),
    PROMOTION_CUT("promotion-cut", true, "a promotion ends half-way"),
    UNASKED_REPORT("unasked-report", true, "somebody reports a node as without power, though nobody asked and it runs"),
    FALSE_FENCE("false-fence", true, "a node reads that it is fenced while it holds its lease"),
    COMMAND("command", true, "somebody asks for something at the worst moment"),
    SETTINGS("settings", true, "timing is changed while nodes run the old one, or is asked for and refused"),
    NODE_STOPPED("node-stopped", true, "a node is stopped in an orderly way, and started later"),
    REPLACED("replaced", true, "a machine is lost for good, and another one with an empty disk takes its node's place"),
    OLDER_DISK("older-disk", true, "a node comes back with an older image of its disk"),
    HUNG_DISK("hung-disk", true, "a node's disk answers nothing for a while, or never again, and its guests cannot even be killed"),
    LOG_GAP("log-gap", true, "records of the heartbeat log are lost before they were read; the offsets show it"),
    LOG_TRUNCATED("log-truncated", true, "the heartbeat log is cut back behind what was read"),
    AGENT_HANGS("agent-hangs", true, "a node's fence agents hang until they are killed"),
    AGENT_LATE("agent-late", true, "a fence device switches off up to 8 s after it was told to, also when its agent is dead by then"),
    BMC_SILENT("bmc-silent", true, "a BMC answers nothing"),
    PDU_CONFUSED("pdu-confused", true, "the PDU does not know a node's outlets, and its agent takes that for off"),
    OUTLET_TOUCHED("outlet-touched", true, "somebody switches an outlet or a machine on again right after it was switched off"),
    ORDER_RE_READ("order-re-read", true, "a node reads all orders to switch power again"),
    FENCER_DIES("fencer-dies", true, "the node that cuts the power of another dies meanwhile"),
    FENCE_COMMAND("fence-command", true, "somebody tests, checks, switches off or switches on a node at the worst moment"),
    LEVEL_CHANGED("level-changed", true, "a level is set to other outlets, perhaps those of another machine"),
    MIGRATION("migration", true, "a machine migrates live, and at some step it is cancelled or one side fails; odd seeds have machines"),
    DISARM("disarm", true, "the cluster is disarmed, and armed again"),
    PLANNED_WORK("planned-work", true, "rules or loads change, a battery runs low, or all hosts stop or reboot; in half of the seeds"),
    DISK_FAILS("disk-fails", true, "a node lives, and cannot read or write the disk of its volumes for a while; under rules 4"),
    DISK_FILLS("disk-fills", true, "the disk of a node's volumes has no room at all for a while; under rules 4"),
    VOLUME_VANISHES("volume-vanishes", true, "a guest's newest volume is moved away for a while, or deleted; under rules 4"),
    COPY_ROTS("copy-rots", true, "a write log or a node's newest snapshot no longer matches its checksums; under rules 4"),
    SLOW_DEATH("slow-death", true, "a guest crashes, and within seconds loses its node or its volume; under rules 4"),
    ROLLBACK("rollback", true, "a guest is rolled back, perhaps after the loss of its node; under rules 4"),
    KAFKA_CUT("kafka-cut", true, "only Kafka's ports of a node are cut, one way or both; with promises"),
    GUARDS_CUT("guards-cut", true, "only the guards' ports are cut between a node and one or all others, one way or both; with promises"),
    GUARDS_LOSSY("guards-lossy", true, "datagrams of a guard are lost, late and out of order; with promises"),
    LONG_STALL("long-stall", true, "the log takes and gives nothing for longer than any lease; with promises"),
    SERVICES_AWAY("services-away", true, "a node's services die with its broker, and stay away for a while; with promises"),
    SERVICES_FROZEN("services-frozen", true, "a node's services stand still until they go on or their guard kills them; with promises"),
    PATH_CUT("path-cut", true, "one of a node's two paths to the other guards is cut; with promises"),
    MAIN_CABLE("main-cable", true, "a node loses the log, replication, its clients and one path, and keeps the other; with promises"),
    GUEST_NETWORK("guest-network", true, "the guests of a node have no carrier; with promises"),
    GUEST_HANGS("guest-hangs", true, "a guest lives, and answers nobody until it is restarted; with promises"),
    CRASH_LOOP("crash-loop", true, "a node's services resume and die again, several times; with promises"),
    SERVICES_HANG("services-hang", true, "a node's services die, and the next process hangs in its start; with promises"),
    HOST_PAUSE("host-pause", true, "a host stands still for long, while it is disarmed or until its watchdog resets it; with promises"),
    CLOCK_WRONG("clock-wrong", false, "a node's clock runs slower or faster than rho allows"),
    WATCHDOG_LATE("watchdog-late", false, "a guard kills later than the margin allows"),
    LOST_UNSEEN("lost-unseen", false, "acknowledged records vanish from the heartbeat log without a trace"),
    FROZEN("frozen", false, "guard and guests stand still together and go on after the node was fenced"),
    LEVEL_LIES("level-lies", false, "power cables are moved after the test, and nobody says so");

    private final String id;
    private final boolean assumed;
    private final String sentence;

    Fault(String id, boolean assumed, String sentence) {
        this.id = id;
        this.assumed = assumed;
        this.sentence = sentence;
    }

    /** Its name on the command line and in results. */
    public String id() {
        return id;
    }

    /** Whether the protocol tolerates it. */
    public boolean isAssumed() {
        return assumed;
    }

    /** Whether it can happen only in a cluster with power fencing. */
    public boolean needsPowerFencing() {
        return switch (this) {
            case AGENT_HANGS, AGENT_LATE, BMC_SILENT, PDU_CONFUSED, OUTLET_TOUCHED, ORDER_RE_READ, FENCER_DIES, FENCE_COMMAND,
                    LEVEL_CHANGED, LEVEL_LIES -> true;
            default -> false;
        };
    }

    /** Whether it strikes only a cluster whose guards exchange promises. */
    public boolean needsPromises() {
        return EnumSet.range(KAFKA_CUT, HOST_PAUSE).contains(this);
    }

    /** Whether it strikes the copies of a guest's volume. */
    public boolean isOfDisks() {
        return List.of(DISK_FAILS, DISK_FILLS, VOLUME_VANISHES, COPY_ROTS, SLOW_DEATH, ROLLBACK).contains(this);
    }

    public String sentence() {
        return sentence;
    }

    /** What the protocol tolerates. */
    public static List<Fault> assumed() {
        return Arrays.stream(values()).filter(Fault::isAssumed).toList();
    }

    /** Everything, also what no protocol on these clocks and this log can survive. */
    public static List<Fault> beyond() {
        return List.of(values());
    }

    /**
     * The faults of that name: {@code assumed}, {@code beyond}, or a list of ids.
     *
     * @throws IllegalArgumentException naming what is unknown
     */
    public static List<Fault> named(String names) {
        return switch (names) {
            case "assumed" -> assumed();
            case "beyond" -> beyond();
            default -> Arrays.stream(names.split(",")).map(String::strip).map(Fault::ofId).toList();
        };
    }

    private static Fault ofId(String id) {
        return Arrays.stream(values())
                .filter(fault -> fault.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no fault '" + id
                        + "'; use assumed, beyond, or any of " + Arrays.stream(values()).map(Fault::id).toList()));
    }

    /** Those of {@link #assumed} under which all guests are plain programs, without order, rules, planned work or promises. */
    public static List<Fault> assumedForPlainGuests() {
        return assumed().stream()
                .filter(fault -> !List.of(MIGRATION, DISARM, PLANNED_WORK).contains(fault) && !fault.isOfDisks() && !fault.needsPromises())
                .toList();
    }
}
