package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A machine from elsewhere, as far as its description has been read. */
public final class ForeignMachine {

    /**
     * A disk.
     *
     * @param label what its description calls it
     * @param bus   the one that its system has a driver for already; null if that is no bus of ours
     */
    public record Disk(String label, DiskImage image, Bus bus) {}

    /**
     * A network card.
     *
     * @param mac null if the description names none
     * @param bridge what it was plugged into; null if that is no bridge
     * @param virtio whether its system has the driver for virtio already
     */
    public record Card(String mac, String bridge, boolean virtio) {}

    private static final long DEFAULT_MEMORY = 2L << 30;

    public String name;
    public long memoryBytes = DEFAULT_MEMORY;
    public int cpus = 2;
    /** Null if nothing says it. */
    public Firmware firmware;
    /** Null if nothing says it. */
    public Boolean windows;
    public boolean agent;
    public boolean freeze = true;
    public boolean localTime;
    public final List<Disk> disks = new ArrayList<>();
    public final List<Card> cards = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    public ForeignMachine(String name) {
        this.name = name;
    }

    /** Something of it does not come along. */
    public void leaveOut(String label, String why) {
        leftOut.add(label + ": " + why);
    }

    public List<String> leftOut() {
        return leftOut;
    }

    /** It cannot be brought here until something is done; all of that is told at once. */
    void refuse(String problem) {
        problems.add(problem);
    }

    /** @throws Failure if anything was refused */
    public ForeignMachine requireWhole(String source) {
        if (disks.isEmpty() && problems.isEmpty()) {
            problems.add("it has no disk");
        }
        if (!problems.isEmpty()) {
            throw Failure.badInput(source + " cannot be imported:\n  " + String.join("\n  ", problems));
        }
        return this;
    }

    public void addCard(String mac, String bridge, boolean virtio) {
        cards.add(new Card(mac == null ? null : mac.strip().toLowerCase(Locale.ROOT).replace('-', ':'), bridge, virtio));
    }
}
