package dev.holdfast.console.manage;

import dev.holdfast.console.act.Button;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** What a person does to a guest through a form. Unlike an act it may be several commands, and take long. */
public enum Task {
    CREATE(
            "New machine",
            "It starts at once, and stays in maintenance while you install it.",
            Field.of("guest", "Name", ""),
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
            "Leave the field empty to eject the disc.",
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
            "The guest is stopped and forgotten, with the names of its snapshots. Its data stays on the nodes.");

    /** One field of a form; a choice if it has any. */
    public record Field(String name, String label, String preset, boolean required, List<String> choices) {

        /** Its choices are the guest's snapshots. */
        static final Field SNAPSHOTS = oneOf("snapshot", "Snapshot");

        static Field of(String name, String label, String preset) {
            return new Field(name, label, preset, true, List.of());
        }

        static Field optional(String name, String label) {
            return new Field(name, label + " (optional)", "", false, List.of());
        }

        static Field oneOf(String name, String label, String... choices) {
            return new Field(name, label, "", true, List.of(choices));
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
                .orElseThrow(() -> Failure.badInput("This link names no task. Use a button of a guest's page."));
    }

    /** Those that the visitor may use on a guest; for null, those that make one. */
    public static List<Button> buttons(GuestState guest, Visitor visitor) {
        return Stream.of(values())
                .filter(task -> task.fits(guest) && visitor.role().compareTo(task.role()) >= 0)
                .map(task -> new Button(
                        task.label,
                        Link.to("/task", "do", task.word(), "guest", guest == null ? "" : guest.name()),
                        task.hurts()))
                .toList();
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
        return Set.of(ROLL_BACK, DELETE_SNAPSHOT, POWER_BUTTON, RESET, REMOVE).contains(this);
    }

    Role role() {
        return Set.of(SNAPSHOT, POWER_BUTTON, RESET).contains(this) ? Role.OPERATE : Role.ADMINISTRATE;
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
                    default -> true;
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
