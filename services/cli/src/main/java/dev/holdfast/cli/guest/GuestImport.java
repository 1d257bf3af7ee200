package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.operations.guest.VolumeLimits;
import dev.holdfast.operations.imports.Draft;
import dev.holdfast.operations.imports.GuestText;
import dev.holdfast.operations.imports.Importer;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.imports.Wishes;
import dev.holdfast.operations.imports.format.ImageFormat;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a guest of a machine, or of the data folder of a database, from elsewhere. */
@Command(
        name = "import",
        description = {
            "Import a virtual machine or the data folder of a database as a guest.",
            "Copies the data to one node on this host and writes the guest's file. Stop the source first. It is never changed. "
                    + "See docs/import.md.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast guest import shop.ova --check                           only show what would be imported",
            "  ./holdfast guest import shop.ova --add                             from VMware or VirtualBox",
            "  ./holdfast guest import /etc/pve/qemu-server/100.conf              on a Proxmox node",
            "  ./holdfast guest import shop.xml --bridge br0 --address 10.0.0.7   from 'virsh dumpxml shop'",
            "  ./holdfast guest import shop.vhdx --forward 8080=80                a single disk image",
            "  ./holdfast guest import /var/lib/postgresql/15/main --add          a stopped PostgreSQL",
        })
final class GuestImport extends Verb {

    @Parameters(paramLabel = "FILE", description = {
            "An .ova or .ovf, a Proxmox .conf, a libvirt .xml, a disk image (qcow2, raw, img, vmdk, vhdx, vhd, vdi) or a data folder."})
    private Path source;

    @Option(names = "--check", description = "Only show what would be imported. Needs no cluster.")
    private boolean check;

    @Option(names = "--add", description = "Also add the guest. It starts on the node with its data; later it may run on others.")
    private boolean add;

    @Option(names = "--name", paramLabel = "GUEST", description = "Name of the guest. Default: the name of the source")
    private String name;

    @Option(names = "--node", paramLabel = "NODE", description = {
            "The node on this host that gets the data: its name, or its folder as FOLDER/NODE. Default: the first node"})
    private String node;

    @Option(names = "--write", paramLabel = "FILE", description = "Where to write the guest's file. Default: GUEST.yaml")
    private Path written;

    @Option(names = "--anew", description = "Delete the data of an earlier import of this guest and start again.")
    private boolean anew;

    @Option(names = "--format", paramLabel = "FORMAT", description = {
            "Format of the disk image, if its file name does not show it: ${COMPLETION-CANDIDATES}"})
    private ImageFormat format;

    @Option(names = "--disk", paramLabel = "NAME=FILE", description = "Path of a disk. NAME is the disk's name in the source.")
    private Map<String, Path> disks = Map.of();

    @Option(names = "--bridge", paramLabel = "BRIDGE", description = {
            "Bridge for the network cards; every node needs it. Default: the source's bridge if it exists here, otherwise forwarded ports"})
    private String bridge;

    @Option(names = "--forward", paramLabel = "PORT=INSIDE", description = {
            "Forward PORT at the guest's address to port INSIDE of the machine. Default: 2222=22; for Windows 3389=3389"})
    private Map<Integer, Integer> forward = Map.of();

    @Option(names = "--address", paramLabel = "IP", description = "Address configured in the machine, or the address for the database.")
    private String address;

    @Option(names = "--port", paramLabel = "PORT", description = "Port of the guest's service.")
    private int port;

    @Option(names = "--agent", description = "Assume that qemu-guest-agent runs in the machine, even if the source does not say so.")
    private boolean agent;

    @Mixin
    private Change change;

    private List<String> warnings = List.of();

    @Override
    public Integer call() {
        Importer importer = new Importer(
                source, new Wishes(name, format, disks, bridge, forward, address, port, agent), screen());
        Draft draft = importer.look();
        if (check) {
            report(draft, accepted(GuestText.of(draft, source.toString(), List.of())), likelyLimits());
            screen().result("\n" + GuestText.of(draft, source.toString(), List.of()).stripTrailing(), fields(draft));
            return ExitCode.OK;
        }
        TargetNode target = TargetNode.find(data(), node);
        report(draft, accepted(GuestText.of(draft, source.toString(), List.of(target.name()))), VolumeLimits.of(target));
        return add ? add(importer, draft, target) : bring(importer, draft, target);
    }

    private int bring(Importer importer, Draft draft, TargetNode target) {
        requireNoData(draft.guest(), target);
        Path file = file(draft, target);
        importer.bring(draft, target, anew);
        String next = "review " + file + ", then run the same command with --add";
        screen().result("The data of %s is on node %s, ready for the first start.%nNext: %s."
                .formatted(draft.guest(), target.name(), next), fields(draft)
                .and("node", target.name()).and("file", file.toString()).and("added", false).and("next", next));
        return ExitCode.OK;
    }

    /** Whatever was cut can be done again: what is there already is not done twice. */
    private int add(Importer importer, Draft draft, TargetNode target) {
        try (ClusterAccess access = access()) {
            FirstStart start = new FirstStart(access, change.operator(access), config().reach(), target, screen());
            boolean isDeclared = start.isDeclared(draft.guest());
            if (!isDeclared) {
                requireNoData(draft.guest(), target);
            } else if (stage(draft.guest(), target) == StagedVolume.Stage.NOTHING && !importer.hasBrought(draft, target)) {
                throw Failure.failed("guest %s already exists, and its data is not from %s. Choose another name with --name"
                        .formatted(draft.guest(), source));
            }
            Path file = file(draft, target);
            GuestSpec spec = accepted(read(file));
            if (!isDeclared || stage(draft.guest(), target) != StagedVolume.Stage.NOTHING) {
                importer.bring(draft, target, anew);
            }
            String answer = start.run(spec);
            target.forgetElsewhere(data(), draft.guest());
            // Used again, the file must not tie the guest to one node.
            write(file, GuestText.moved(read(file), List.of()));
            screen().result(answer, fields(draft)
                    .and("node", target.name()).and("file", file.toString()).and("added", true).and("next", "./holdfast replicas"));
            return ExitCode.OK;
        }
    }

    private static StagedVolume.Stage stage(String guest, TargetNode target) {
        try {
            return target.staged(guest).stage();
        } catch (IOException unreadable) {
            throw Failure.failed("cannot read the imported data on node " + target.name() + ": " + unreadable.getMessage());
        }
    }

    /** A new guest does not start from what another one left. */
    private static void requireNoData(String guest, TargetNode target) {
        try {
            if (!StagedVolume.isEmpty(target.live(guest))) {
                throw Failure.badInput("node %s already has data of guest %s in %s. Choose another name with --name, or"
                        .formatted(target.name(), guest, target.live(guest)) + " move that folder away if you do not need it");
            }
        } catch (IOException unreadable) {
            throw Failure.failed(target.live(guest) + " cannot be read: " + unreadable.getMessage());
        }
    }

    private GuestSpec accepted(String text) {
        return SpecText.accepted(GuestSpecFile.parse("the file of the guest", text));
    }

    /** The guest's file: one that is there may have been edited, and stays. */
    private Path file(Draft draft, TargetNode target) {
        Path file = written == null ? Path.of(draft.guest() + ".yaml") : written;
        if (Files.exists(file)) {
            String found = accepted(read(file)).name();
            if (!found.equals(draft.guest())) {
                throw Failure.badInput(file + " describes guest " + found + ". Choose another file with --write");
            }
            screen().progress(file + " already exists and is kept. Delete it to get a new one.");
            write(file, GuestText.moved(read(file), List.of(target.name())));
            return file;
        }
        write(file, GuestText.of(draft, source.toString(), List.of(target.name())));
        return file;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw Failure.badInput(file + " cannot be read: " + unreadable.getMessage());
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw Failure.failed(file + " cannot be written: " + failed.getMessage() + ". Choose another path with --write");
        }
    }

    /** A check needs no cluster: without one, those of a cluster as 'up' makes it. */
    private VolumeLimits likelyLimits() {
        try {
            return VolumeLimits.of(TargetNode.find(data(), node));
        } catch (Failure noNodeHere) {
            return new VolumeLimits(true, false);
        }
    }

    private void report(Draft draft, GuestSpec spec, VolumeLimits limits) {
        screen().progress("%s: %s; %s to copy".formatted(draft.guest(), draft.summary(), Size.of(draft.bytes())));
        draft.leftOut().forEach(each -> screen().progress("  left out: " + each));
        draft.notes().forEach(each -> screen().progress("  note: " + each));
        warnings = limits.warning(spec, draft.bytes()).stream().toList();
        warnings.forEach(each -> screen().progress("  warning: " + each));
    }

    private Fields fields(Draft draft) {
        return Fields.of("guest", draft.guest())
                .and("source", source.toString())
                .and("summary", draft.summary())
                .and("bytes", draft.bytes())
                .and("files", draft.targets())
                .and("leftOut", draft.leftOut())
                .and("notes", draft.notes())
                .and("warnings", warnings);
    }
}
