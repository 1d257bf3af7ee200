package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A machine from elsewhere, as far as its description has been read. */
public final class ForeignMachine {

    /**
     * A disk.
     *
     * @param label what its description calls it
     * @param bus   the one that its system has a driver for already; null if that is no bus of ours
     */
    public record Disk(String label, DiskImage image, Bus bus, String serial, String wwn) {

        /** One without a serial number or a world wide name. */
        public Disk(String label, DiskImage image, Bus bus) {
            this(label, image, bus, null, null);
        }
    }

    /**
     * A network card.
     *
     * @param mac null if the description names none
     * @param network what the source calls the network that it was plugged into; null if it names none
     * @param model as the source calls it; null if it does not say
     * @param vlan null for none
     */
    public record Card(String label, String mac, String network, String model, Integer vlan) {

        public Card {
            mac = mac == null ? null : mac.toLowerCase(Locale.ROOT).replaceAll("[-:\\s]", "").replaceAll("(..)(?!$)", "$1:");
        }

        /** For messages: all that a person needs to add it by hand. */
        public String describe() {
            return "a network card" + (mac == null ? "" : " with the MAC address " + mac)
                    + (network == null ? "" : " on network " + network) + (vlan == null ? "" : ", VLAN " + vlan);
        }
    }

    /**
     * What the firmware or the TPM has stored.
     *
     * @param image null if it is not at hand
     * @param remedy how to make it come along; empty if it cannot
     */
    public record State(String label, DiskImage image, String remedy) {}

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
    /** Null if nothing says it. */
    public Boolean localTime;
    public String uuid;
    public String serial;
    /** As QEMU calls it, with or without a version; null if the source is no QEMU. */
    public String type;
    /** A model with its features, as QEMU takes it; null if the source names none. */
    public String cpu;
    public boolean secureBoot;
    /** Null if it has no TPM. */
    public State tpm;
    /** Null if the source names none. */
    public State uefiVariables;
    public final List<String> notes = new ArrayList<>();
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

    void addCard(Card card, boolean pluggedIn) {
        if (pluggedIn) {
            cards.add(card);
        } else {
            leaveOut(card.label(), card.describe() + ", whose link is down. To plug it in, add it to 'network' in the guest's file");
        }
    }

    /** @param features each as {@code +aes} or {@code -hle} */
    void keepCpu(String model, List<String> features) {
        Map<Boolean, List<String>> ofHyperV = features.stream().collect(Collectors.partitioningBy(feature -> feature.startsWith("hv-", 1)));
        if (!ofHyperV.get(true).isEmpty()) {
            leaveOut("cpu", String.join(", ", ofHyperV.get(true)) + ". Windows gets the usual enlightenments");
        }
        String whole = Stream.concat(Stream.of(model), ofHyperV.get(false).stream()).collect(Collectors.joining(","));
        if (whole.matches("(?!custom-)[A-Za-z0-9][A-Za-z0-9_.-]{0,62}(,[+-][a-z0-9_.-]{1,40}){0,31}")) {
            cpu = whole;
        } else {
            leaveOut("cpu", "the processor model " + whole + ". It gets the best that all nodes have, unless you set 'cpu'");
        }
    }

    /** Refuses every architecture but those of PCs. */
    void requirePc(String architecture) {
        if (!architecture.matches("(?i)x86([_-]64)?|amd64|i[3-6]86")) {
            refuse("its architecture is " + architecture + ", and only x86-64 and i686 machines run here. "
                    + "Install its system anew with 'holdfast guest create'");
        }
    }
}
