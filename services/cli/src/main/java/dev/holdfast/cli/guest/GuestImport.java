package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.imports.Draft;
import dev.holdfast.operations.imports.ImportAsGuest;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.imports.Wishes;
import dev.holdfast.operations.imports.format.ImageFormat;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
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
                    + "See docs/machines.md#import.",
        },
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

    @Option(names = "--bridge", paramLabel = "[NETWORK=]BRIDGE[:VLAN]", description = {
            "Bridge for a network of the source; every node needs it. Repeat it for each network. "
                    + "Default: the source's bridge if it exists here, otherwise forwarded ports"})
    private List<String> bridges = List.of();

    @Option(names = "--forward", paramLabel = "PORT=INSIDE", description = {
            "Forward PORT at the guest's address to port INSIDE of the VM. Default: 2222=22; for Windows 3389=3389"})
    private Map<Integer, Integer> forward = Map.of();

    @Option(names = "--address", paramLabel = "IP", description = "Address configured in the VM, or the address for the database.")
    private String address;

    @Option(names = "--port", paramLabel = "PORT", description = "Port of the guest's service.")
    private int port;

    @Option(names = "--agent", description = "Assume that qemu-guest-agent runs in the VM, even if the source does not say so.")
    private boolean agent;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        ImportAsGuest importing = new ImportAsGuest(
                source, new Wishes(name, format, disks, bridges, forward, address, port, agent), progress());
        Draft draft = importing.draft();
        if (check) {
            Fields fields = report(draft, importing.likelyWarnings(data(), node));
            return done("\n" + importing.guestFile(List.of()).stripTrailing(), fields);
        }
        TargetNode target = TargetNode.find(data(), node);
        Path file = written == null ? Path.of(draft.guest() + ".yaml") : written;
        Fields fields = report(draft, importing.warnings(target))
                .and("node", target.name()).and("file", file.toString()).and("added", add);
        if (add) {
            return operate(change, context -> {
                return done(importing.add(context, target, file, anew), fields.and("next", "./holdfast replicas"));
            });
        }
        importing.bring(target, file, anew);
        String next = "review " + file + ", then run the same command with --add";
        return done("The data of %s is on node %s, ready for the first start.%nNext: %s."
                .formatted(draft.guest(), target.name(), next), fields.and("next", next));
    }

    private Fields report(Draft draft, List<String> warnings) {
        screen().progress("%s: %s; %s to copy".formatted(draft.guest(), draft.summary(), Size.of(draft.bytes())));
        draft.leftOut().forEach(each -> screen().progress("  left out: " + each));
        draft.notes().forEach(each -> screen().progress("  note: " + each));
        warnings.forEach(each -> screen().progress("  warning: " + each));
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
