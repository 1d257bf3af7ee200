package dev.holdfast.console.manage;

import dev.holdfast.console.act.Button;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.core.decide.plan.IsoRules;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Plans;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.iso.KnownIso;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** What a person does through a form. Unlike an act it may be several commands, and take long. */
public enum Task {
    CREATE(
            "New machine",
            "It starts at once, and stays in maintenance while you install it.",
            Field.of("guest", "Name", ""),
            Field.IMAGES,
            Field.of("iso", "ISO image: its path on the nodes, readable by all users", ""),
            Field.oneOf("os", "System", "Linux", "Linux with UEFI", "Windows"),
            Field.of("memory", "Memory", "4GiB"),
            Field.of("cpus", "Processors", "2"),
            Field.of("size", "Disk", "64GiB"),
            Field.optional("bridge", "Bridge, or BRIDGE:VLAN"),
            Field.optional("address", "Its address on the bridge"),
            Field.oneOf("accelerator", "Runs on", "KVM", "Emulation")),
    IMPORT(
            "Import a machine",
            "Shut the source down first. It is only read. The console must run on a node, as that node's user.",
            Field.of("source", "The .ova, .ovf, .conf, .xml or disk image: its path on the console's host", ""),
            Field.of("guest", "Name", ""),
            Field.optional("bridge", "Bridges: NETWORK=BRIDGE, separated by commas"),
            Field.optional("address", "Its address on the bridge"),
            Field.oneOf("mode", "What to do", "Only check", "Import and start")),
    SNAPSHOT(
            "Take a snapshot",
            "It is copied to every node that holds a replica, and stays until you delete it.",
            Field.of("snapshot", "Name of the snapshot", "")),
    ROLL_BACK(
            "Roll back",
            "The guest restarts from the snapshot. What it wrote since is kept only as a branch. Newer disks keep their data.",
            Field.SNAPSHOTS),
    DELETE_SNAPSHOT("Delete a snapshot", "It is deleted on all nodes. That cannot be undone.", Field.SNAPSHOTS),
    END_MAINTENANCE("End its maintenance", "From then on it is restarted when it does not answer its probe."),
    DISC(
            "Change the disc",
            "A machine that runs gets it at once.",
            Field.IMAGES,
            Field.optional("iso", "ISO image: its path on the nodes")),
    ADD_DISK(
            "Add a disk",
            "A machine with a scsi drive and no mirror gets it at once, any other at its next start.",
            Field.of("file", "Name of its file", "data.raw"),
            Field.of("size", "Size", "64GiB")),
    POWER_BUTTON("Press the power button", "Its system decides what happens. Most shut down."),
    RESET("Reset", "The machine restarts at once, and loses what it has not saved."),
    EDIT(
            "Edit",
            "Keys are those of the guest's file, for example machine.memory or replication.interval.",
            Field.of("key", "Key", ""),
            Field.optional("value", "New value; none for the default")),
    REMOVE(
            "Remove",
            "The guest is stopped and forgotten, with the names of its snapshots. Its data stays on the nodes."),
    RESTORE(
            "Restore beside it",
            "The backup becomes a new guest, which stays stopped. This guest is not touched. The copy has its passwords,"
                    + " and once started it can send mail or write to other services.",
            Field.oneOf("backup", "Backup"),
            Field.optional("older", "Or the id of an older backup"),
            Field.of("as", "Name of the new guest", ""),
            Field.optional("address", "Its address")),
    COPY_ISO("Copy to the other nodes", "The image passes through this console. That goes on if you leave the page."),
    DELETE_ISO("Delete", "The image is deleted on every live node. That cannot be undone."),
    DISARM(
            "Disarm",
            "For work on the network: guests run on when cables are pulled. None fails over or is restarted, and mirrors end."
                    + " Pull no cable before the next page says DISARMED.",
            Field.of("for", "For how long, at most 168h", "2h")),
    ARM("Arm", "Guests fail over again. It waits until every node holds its lease, or is proven off."),
    REBOOT(
            "Reboot the hosts",
            "One host after the other is drained and rebooted. It halts at the first trouble, and goes on without this console.",
            Field.oneOf("run", "Before each reboot"),
            Field.oneOf("return", "Afterwards, guests", "Stay where they are", "Return to their nodes")),
    CANCEL_REBOOT(
            "Cancel the reboot",
            "No further host is rebooted. One that has its order already may stay in maintenance."),
    BALANCE(
            "Balance the load",
            "From now on the cluster moves guests by itself when the load is uneven.",
            Field.of("threshold", "Least imbalance, in percent", ""),
            Field.of("above", "Least load of the busiest node, in percent", ""),
            Field.of("after", "How long the imbalance must last", ""),
            Field.of("rest", "Least time between two moves", ""),
            Field.of("limit", "Most moves in 24 hours", ""),
            Field.oneOf("cold", "What may move", Field.ONLY_LIVE, Field.ALSO_COLD)),
    END_BALANCING("End balancing", "Guests stay where they are.");

    /** What a task is about. */
    public enum About {
        NEW_GUEST,
        GUEST,
        ISO,
        CLUSTER
    }

    /**
     * One field of a form; a choice if it has any.
     *
     * @param captions what is shown for a choice, if that is not the choice itself
     */
    public record Field(
            String name,
            String label,
            String preset,
            boolean required,
            List<String> choices,
            Map<String, String> captions) {

        /** The choice of nothing, or of the default. */
        static final String NONE = "-";

        static final String ONLY_LIVE = "Only machines that migrate live";
        static final String ALSO_COLD = "Also guests that are restarted for it";

        /** Its choices are the images on the nodes. */
        static final Field IMAGES = oneOf("image", "ISO image");

        /** Its choices are the guest's snapshots. */
        static final Field SNAPSHOTS = oneOf("snapshot", "Snapshot");

        static Field of(String name, String label, String preset) {
            return new Field(name, label, preset, true, List.of(), Map.of());
        }

        static Field optional(String name, String label) {
            return new Field(name, label + " (optional)", "", false, List.of(), Map.of());
        }

        static Field oneOf(String name, String label, String... choices) {
            return new Field(name, label, "", true, List.of(choices), Map.of());
        }

        Field with(String other) {
            return new Field(name, label, other, required, choices, captions);
        }

        Field with(SequencedMap<String, String> others) {
            return new Field(name, label, preset, required, List.copyOf(others.keySet()), others);
        }

        /** What the form shows before anything is typed or chosen. */
        public String first() {
            return preset.isEmpty() && !choices.isEmpty() ? choices.getFirst() : preset;
        }
    }

    private final String label;
    private final String effect;
    private final List<Field> fields;

    Task(String label, String effect, Field... fields) {
        this.label = label;
        this.effect = effect;
        this.fields = List.of(fields);
    }

    static Task of(Request request) {
        return Stream.of(values())
                .filter(task -> request.parameter("do").orElse("").equals(task.word()))
                .findFirst()
                .orElseThrow(() -> Failure.badInput("This link names no task. Use a button of a page."));
    }

    /** Those that the visitor may use on a guest; for null, those that make one. */
    public static List<Button> buttons(GuestState guest, Visitor visitor) {
        return Stream.of(values())
                .filter(task ->
                        task != RESTORE && task.fits(guest) && visitor.role().compareTo(task.role()) >= 0)
                .map(task -> new Button(
                        task.label,
                        task == EDIT
                                ? EditForm.link(guest.name())
                                : Link.to("/task", "do", task.word(), "guest", guest == null ? "" : guest.name()),
                        task.hurts()))
                .toList();
    }

    /** For the backups of a guest. */
    public static List<Button> ofBackups(GuestState guest, Visitor visitor) {
        return RESTORE.button(RESTORE.fits(guest), visitor, "guest", guest.name())
                .toList();
    }

    public static List<Button> of(KnownIso iso, ClusterState state, Visitor visitor) {
        return Stream.of(COPY_ISO, DELETE_ISO)
                .flatMap(task -> task.button(
                        task.fits(iso, state), visitor, "image", iso.image().path()))
                .toList();
    }

    public static List<Button> of(Plans plans, Visitor visitor) {
        return Stream.of(values())
                .flatMap(task -> task.button(task.fits(plans), visitor, "", ""))
                .toList();
    }

    private Stream<Button> button(boolean fits, Visitor visitor, String parameter, String value) {
        return fits && visitor.role().compareTo(role()) >= 0
                ? Stream.of(new Button(label, Link.to("/task", "do", word(), parameter, value), this == DELETE_ISO))
                : Stream.empty();
    }

    public About about() {
        return switch (this) {
            case CREATE, IMPORT -> About.NEW_GUEST;
            case COPY_ISO, DELETE_ISO -> About.ISO;
            case DISARM, ARM, REBOOT, CANCEL_REBOOT, BALANCE, END_BALANCING -> About.CLUSTER;
            default -> About.GUEST;
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String label() {
        return label;
    }

    public String effect() {
        return effect;
    }

    public boolean makesGuest() {
        return this == CREATE || this == IMPORT;
    }

    public boolean hurts() {
        return Set.of(ROLL_BACK, DELETE_SNAPSHOT, POWER_BUTTON, RESET, REMOVE, DELETE_ISO, DISARM, REBOOT)
                .contains(this);
    }

    Role role() {
        return Set.of(SNAPSHOT, POWER_BUTTON, RESET, ARM).contains(this) ? Role.OPERATE : Role.ADMINISTRATE;
    }

    boolean fits(GuestState guest) {
        if (guest == null || makesGuest()) {
            return guest == null && makesGuest();
        }
        return !guest.removing()
                && switch (this) {
                    case ROLL_BACK, DELETE_SNAPSHOT -> !guest.snapshots().isEmpty();
                    case END_MAINTENANCE -> guest.supervised().maintenance() != null;
                    case DISC, ADD_DISK -> guest.spec().machine() != null;
                    case POWER_BUTTON, RESET ->
                        guest.spec().machine() != null && !guest.runners().isEmpty();
                    case RESTORE -> guest.backupsOrNone().newest().isPresent();
                    default -> about() == About.GUEST;
                };
    }

    boolean fits(KnownIso iso, ClusterState state) {
        return this == COPY_ISO
                ? iso.canBeCopied(state)
                : IsoRules.usersOf(state, iso.image().name()).isEmpty();
    }

    boolean fits(Plans plans) {
        return switch (this) {
            case DISARM, REBOOT -> plans.underWay() == null;
            case ARM -> plans.disarming() != null;
            case CANCEL_REBOOT -> plans.reboot() != null;
            case BALANCE -> true;
            case END_BALANCING -> plans.balancing() != null;
            default -> false;
        };
    }

    /** With the reason, and the name of a visitor who has none. */
    List<Field> fields(GuestState guest, Visitor visitor) {
        List<Field> all = new ArrayList<>(fields);
        all.replaceAll(field -> field == Field.SNAPSHOTS
                ? Field.oneOf(
                        field.name(),
                        field.label(),
                        guest.snapshots().reversed().stream()
                                .map(NamedSnapshot::name)
                                .toArray(String[]::new))
                : field);
        all.add(hurts() ? Field.of("why", "Reason, for the log", "") : Field.optional("why", "Note"));
        if (visitor.name().isEmpty()) {
            all.add(Field.of("who", "Your name, for the log", ""));
        }
        return all;
    }
}
