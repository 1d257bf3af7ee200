package dev.holdfast.operations.imports;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.operations.imports.format.DiskFiles;
import dev.holdfast.operations.imports.format.DiskImage;
import dev.holdfast.operations.imports.format.ForeignMachine;
import dev.holdfast.operations.imports.format.ImageFormat;
import dev.holdfast.qemu.command.UefiFiles;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A machine that is yet to be installed.
 *
 * @param wishes its name and its network
 * @param uefi Windows always has it, with Secure Boot and a TPM
 */
public record NewMachine(
        Wishes wishes, long memoryBytes, int cpus, long diskBytes, boolean windows, boolean uefi, boolean emulated) {

    /** How long its probe only reports, unless a person ends that. */
    private static final Duration INSTALLATION = Duration.ofDays(7);

    private static final String SYSTEM = "system.raw";

    /** A size as a person types it. */
    public static long bytes(String field, String text) {
        return ByteSizeText.parse(text)
                .orElseThrow(() -> Failure.badInput(field + " '" + text + "' " + ByteSizeText.FORM));
    }

    /** The disc is copied into its volume, so that the installation outlives a failover. */
    public Draft fromIso(Path iso) {
        DiskImage disc = DiskImage.of(iso, ImageFormat.RAW);
        MachineDraft.checked(disc);
        return draft("install.iso", List.of(DiskPart.of(disc, "install.iso")), diskBytes);
    }

    /**
     * Adds it from any computer, and begins its maintenance.
     *
     * @param iso the absolute path at which the nodes find its disc
     */
    public String install(OperationContext context, String iso) {
        if (!iso.startsWith("/")) {
            throw Failure.badInput("the ISO image '" + iso + "' must be an absolute path on the nodes");
        }
        Draft draft = draft(iso, List.of(), diskBytes);
        GuestSpec spec = SpecText.accepted(GuestSpecFile.parse("the new machine", GuestText.of(draft, iso, List.of())));
        new GuestDeclaration(context).add(spec, false, true).answer().orFailed();
        draft.notes().forEach(note -> context.say("note: " + note));
        beginInstallation(context);
        return spec.name() + " is added. Install it on its screen, and then end its maintenance";
    }

    /** Its probe only reports from now on. */
    public void beginInstallation(OperationContext context) {
        context.operator()
                .ask(new OperatorCommand.BeginGuestMaintenance(wishes.name(), INSTALLATION))
                .orFailed();
    }

    /** Cloud images are often qcow2 under the name .img. */
    public Draft fromCloudImage(Path file, CloudInit settings) {
        ImageFormat said = wishes.format() == null ? ImageFormat.QCOW2 : wishes.format();
        DiskImage image = new DiskFiles(Map.of(), said, SearchPath.here()).image(file, null);
        long size = MachineDraft.checked(image);
        return draft(
                settings.target(),
                List.of(DiskPart.of(image, SYSTEM), hasAgent() && isBridged() ? settings.withAgent() : settings),
                Math.max(diskBytes, Math.ceilDiv(size, 1L << 20) << 20));
    }

    /** On a bridge without an address, nothing else could tell that it answers. */
    private boolean hasAgent() {
        return wishes.agent() || isBridged() && wishes.address() == null;
    }

    private boolean isBridged() {
        return !wishes.bridges().isEmpty();
    }

    private Draft draft(String disc, List<Part> parts, long size) {
        ForeignMachine plain = new ForeignMachine(wishes.name());
        plain.agent = hasAgent();
        plain.cards.add(new ForeignMachine.Card("its network card", null, null, null, null));
        MachineNetworkDraft network = new MachineNetworkDraft(plain, wishes, windows);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", wishes.name());
        fields.put("machine", hardware(disc, size, network.cards(), plain.agent));
        if (network.address() != null) {
            fields.put("address", network.address());
        }
        fields.put("port", network.port());
        fields.put("probe", network.probe());
        List<String> notes = new ArrayList<>();
        if (parts.stream().anyMatch(part -> part instanceof CloudInit settings && settings.installsAgent())) {
            notes.add("its first boot installs qemu-guest-agent, so it must reach its package mirror");
        } else if (plain.agent) {
            notes.add("its probe asks qemu-guest-agent: install that in it");
        } else {
            notes.add("its probe asks port " + network.port() + ", which must answer once its system runs");
        }
        if (!isBridged()) {
            notes.add(
                    "it has only forwarded ports, and reaches no other computer. To install from the network, give it a bridge");
        }
        if (windows && UefiFiles.lacksCurrentCertificates()) {
            notes.add(
                    "the OVMF of this host lacks Microsoft's certificates of 2023. If the firmware refuses the installer, add them "
                            + "as 'TPM and Secure Boot' in the manual shows, or set machine.secureBoot=false");
        }
        if (windows) {
            notes.add("a Windows disc boots only if a key is pressed in time. Open the screen, run 'guest reset "
                    + wishes.name() + "', and press one");
        }
        String summary = "a new machine with %d cpus, %s of memory and a disk of %s"
                .formatted(cpus, ByteSizeText.of(memoryBytes), ByteSizeText.of(size));
        return new Draft(wishes.name(), summary, fields, parts, List.of(), notes);
    }

    /** The empty disk comes first: the disc boots only until a system is installed. */
    private Map<String, Object> hardware(String disc, long size, List<Map<String, Object>> cards, boolean agent) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("os", windows ? "windows" : "linux");
        fields.put("memory", ByteSizeText.of(memoryBytes));
        fields.put("cpus", cpus);
        fields.put("firmware", uefi || windows ? "uefi" : "bios");
        if (windows) {
            fields.put("secureBoot", true);
            fields.put("tpm", true);
        }
        if (emulated) {
            fields.put("accelerator", "emulated");
        }
        fields.put(
                "disks",
                List.of(
                        new TreeMap<>(Map.of(
                                "file", SYSTEM, "size", ByteSizeText.of(size), "bus", windows ? "sata" : "virtio")),
                        new TreeMap<>(Map.of("file", disc, "kind", "cdrom", "bus", windows ? "sata" : "scsi"))));
        fields.put("network", cards);
        fields.put("agent", agent);
        return fields;
    }
}
