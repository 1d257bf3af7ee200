package dev.holdfast.operations.imports;

import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.imports.format.DiskFiles;
import dev.holdfast.operations.imports.format.DiskImage;
import dev.holdfast.operations.imports.format.ForeignMachine;
import dev.holdfast.operations.imports.format.ImageFormat;
import dev.holdfast.operations.imports.format.LibvirtFile;
import dev.holdfast.operations.imports.format.OvaFile;
import dev.holdfast.operations.imports.format.OvfFile;
import dev.holdfast.operations.imports.format.ProxmoxFile;
import dev.holdfast.operations.imports.format.Xml;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads whatever is to be imported, by what its name says, and brings its data to a node. */
public final class Importer {

    private static final Set<String> PACKED = Set.of("gz", "xz", "bz2", "zst", "zip", "7z", "rar", "lzo", "vma");
    private static final Map<String, String> OTHERS = Map.of(
            "vmx", "export the machine as OVF, or import its .vmdk",
            "vbox", "export the machine as OVA ('VBoxManage export NAME -o NAME.ova'), or import its disk",
            "vmcx", "import its .vhdx, and set the rest in the guest's file",
            "iso", "an ISO image cannot be imported. Install from it with 'holdfast guest create NAME --iso FILE'",
            "qcow", "convert it first: qemu-img convert -f qcow -O qcow2 OLD NEW");

    private final Path source;
    private final Wishes wishes;
    private final ProgressListener listener;
    /** What has to be read whole before anything of it is trusted. */
    private Runnable proof = () -> { };

    public Importer(Path source, Wishes wishes, ProgressListener listener) {
        this.source = source;
        this.wishes = wishes;
        this.listener = listener;
    }

    /**
     * What would come of it. Nothing is written.
     *
     * @throws Failure if it cannot be imported as it is
     */
    public Draft look() {
        if (!Files.exists(source)) {
            throw Failure.badInput(source + " does not exist");
        }
        if (Files.isDirectory(source)) {
            return DatabaseDraft.of(source, wishes);
        }
        DiskFiles files = new DiskFiles(wishes.disks(), wishes.format(), SearchPath.here());
        ForeignMachine machine = machine(files).requireWhole(source.toString());
        if (!files.unused().isEmpty()) {
            throw Failure.badInput("--disk " + files.unused().getFirst() + ": " + source + " has no disk of that name");
        }
        return MachineDraft.of(machine, wishes);
    }

    private ForeignMachine machine(DiskFiles files) {
        String extension = ImageFormat.extension(source);
        if (ImageFormat.isNamedLikeOne(source) || extension.startsWith("avhd")) {
            return diskAlone();
        }
        return switch (extension) {
            case "ova" -> ova();
            case "ovf" -> OvfFile.read(source.toString(), xml(), OvfFile.beside(source, files));
            case "conf" -> {
                RunningSource.refuseProxmox(source);
                yield ProxmoxFile.read(source, files);
            }
            case "xml" -> described(files);
            default -> {
                if (wishes.format() == null || extension.matches("vmx|vbox|vmcx") || PACKED.contains(extension)) {
                    throw unknown(extension);
                }
                yield diskAlone();
            }
        };
    }

    private Failure unknown(String extension) {
        if (PACKED.contains(extension)) {
            return Failure.badInput(source + " is an archive or compressed. Unpack it first");
        }
        return Failure.badInput(OTHERS.containsKey(extension)
                ? source + ": " + OTHERS.get(extension)
                : source + ": unknown file type. The name must end in .ova, .ovf, .conf (Proxmox) or .xml (libvirt). "
                        + "For a disk image, add --format with one of " + ImageFormat.names());
    }

    private ForeignMachine ova() {
        OvaFile archive = new OvaFile(source);
        proof = () -> {
            if (archive.hashed() > 0) {
                ProgressListener.Copy progress = listener.copy("hashes of " + source.getFileName(), archive.hashed());
                archive.checkHashes(progress);
                progress.end();
            }
        };
        return archive.read();
    }

    private ForeignMachine described(DiskFiles files) {
        Xml root = xml();
        return switch (root.name()) {
            case "domain" -> {
                ForeignMachine machine = LibvirtFile.read(source, root, files);
                RunningSource.refuseLibvirt(machine.name);
                yield machine;
            }
            case "Envelope" -> OvfFile.read(source.toString(), root, OvfFile.beside(source, files));
            default -> throw Failure.badInput(source + ": its root element is '" + root.name() + "'. "
                    + "It must be 'domain' (from 'virsh dumpxml NAME') or 'Envelope' (OVF)");
        };
    }

    private Xml xml() {
        return Xml.parse(source.toString(), TextFile.read(source));
    }

    /** Nothing is known of the machine around it. */
    private ForeignMachine diskAlone() {
        ForeignMachine machine = new ForeignMachine(source.getFileName().toString().replaceFirst("\\.[^.]*$", ""));
        ImageFormat format = wishes.format() == null ? ImageFormat.ofName(source) : wishes.format();
        machine.disks.add(new ForeignMachine.Disk("disk", DiskImage.of(source, format), null));
        machine.cards.add(new ForeignMachine.Card("its network card", null, null, null, null));
        return machine;
    }

    /**
     * Brings the data to the node, where the first start of the guest takes it.
     *
     * @param anew forget what an earlier import of that guest brought
     * @return false if it was there already
     */
    public boolean bring(Draft draft, TargetNode node, boolean anew) {
        return delivery(draft, node).run(anew, proof);
    }

    /** Whether that very data was brought to the node for that guest before, even if the guest has taken it since. */
    public boolean hasBrought(Draft draft, TargetNode node) {
        return delivery(draft, node).isKnown();
    }

    private Delivery delivery(Draft draft, TargetNode node) {
        return new Delivery(node, draft.guest(), List.copyOf(draft.parts()), listener);
    }
}
