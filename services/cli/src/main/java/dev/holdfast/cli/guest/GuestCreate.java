package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.operations.imports.CloudInit;
import dev.holdfast.operations.imports.Draft;
import dev.holdfast.operations.imports.ImportAsGuest;
import dev.holdfast.operations.imports.NewMachine;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.imports.Wishes;
import dev.holdfast.qemu.command.HardwareVirtualization;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a new machine from an installation disc or a cloud image. */
@Command(
        name = "create",
        description = {
            "Create a virtual machine from an ISO image or a cloud image.",
            "Copies the image to one node on this host, writes the guest's file, and starts the VM."
        },
        footer = {
            "  ./holdfast guest create erp --iso windows.iso --os windows --size 200GiB --bridge br0:110",
            "  ./holdfast guest create web --image debian.qcow2 --ssh-key id.pub --bridge br0 --address 10.0.0.7/24"
        })
final class GuestCreate extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the new guest.")
    private String guest;

    @Option(
            names = "--iso",
            paramLabel = "FILE",
            description = "Disc to install from. The VM stays in maintenance until you end that.")
    private Path iso;

    @Option(names = "--image", paramLabel = "FILE", description = "Cloud image, which cloud-init sets up.")
    private Path image;

    @Option(names = "--ssh-key", paramLabel = "FILE", description = "Public keys for the cloud image's default user.")
    private Path sshKey;

    @Option(
            names = "--os",
            paramLabel = "SYSTEM",
            description = "linux or windows. Windows gets UEFI, Secure Boot and a TPM. Default: linux")
    private MachineSpec.Os os;

    @Option(names = "--memory", paramLabel = "SIZE", description = "Its memory. Default: 4GiB")
    private String memory = "4GiB";

    @Option(names = "--cpus", paramLabel = "N", description = "Its processors. Default: 2")
    private int cpus = 2;

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            description = "Size of its disk, which takes room as it fills. Default: 64GiB")
    private String size = "64GiB";

    @Option(names = "--uefi", description = "Boot by UEFI instead of a BIOS.")
    private boolean uefi;

    @Option(names = "--emulated", description = "Run without KVM, which is ten times slower.")
    private boolean emulated;

    @Option(
            names = "--bridge",
            paramLabel = "BRIDGE[:VLAN]",
            description = "Bridge for its network card. Default: forwarded ports")
    private String bridge;

    @Option(
            names = "--forward",
            paramLabel = "PORT=INSIDE",
            description = "Forward PORT to port INSIDE of the VM. Default: 2222=22; for Windows 3389=3389")
    private Map<Integer, Integer> forward = Map.of();

    @Option(
            names = "--address",
            paramLabel = "IP/PREFIX",
            description = "Its address on the bridge. Without one, its probe asks the agent.")
    private String address;

    @Option(names = "--gateway", paramLabel = "IP", description = "Default gateway of a cloud image.")
    private String gateway;

    @Option(names = "--dns", paramLabel = "IP", description = "Name server of a cloud image. Default: the gateway")
    private String nameServer;

    @Option(names = "--agent", description = "qemu-guest-agent will run in it.")
    private boolean agent;

    @Option(
            names = "--write",
            paramLabel = "FILE",
            description = "Where to write the guest's file. Default: GUEST.yaml")
    private Path written;

    @Option(names = "--anew", description = "Delete the data of an earlier attempt and start again.")
    private boolean anew;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "The node on this host that gets the data. Default: the first node")
    private String node;

    @Override
    public Integer call() {
        requireFitting();
        Wishes wishes = new Wishes(
                guest,
                null,
                Map.of(),
                Stream.ofNullable(bridge).toList(),
                forward,
                address == null ? null : address.replaceFirst("/.*", ""),
                0,
                agent);
        NewMachine machine = new NewMachine(
                wishes,
                NewMachine.bytes("--memory", memory),
                cpus,
                NewMachine.bytes("--size", size),
                os == MachineSpec.Os.WINDOWS,
                uefi,
                emulated);
        Draft draft = iso != null
                ? machine.fromIso(iso)
                : machine.fromCloudImage(
                        image, new CloudInit(guest, CloudInit.keysIn(sshKey), address, gateway, nameServer, false));
        ImportAsGuest adding = new ImportAsGuest(iso != null ? iso : image, machine, draft, progress());
        TargetNode target = TargetNode.find(data(), node);
        Path file = written == null ? Path.of(guest + ".yaml") : written;
        screen().progress(guest + ": " + draft.summary());
        draft.notes().forEach(note -> screen().progress("  note: " + note));
        return operate(change, context -> {
            String text = adding.add(context, target, file, anew);
            if (iso != null) {
                machine.beginInstallation(context);
                text +=
                        "%nInstall it on its screen: ./holdfast guest console %s --vnc%nThen run: ./holdfast guest maintenance off %1$s"
                                .formatted(guest);
            }
            return done(
                    text,
                    Fields.of("guest", guest)
                            .and("node", target.name())
                            .and("file", file.toString())
                            .and("notes", draft.notes()));
        });
    }

    private void requireFitting() {
        if ((iso == null) == (image == null)) {
            throw Failure.badInput("give either --iso FILE or --image FILE");
        }
        if (image != null ? sshKey == null : sshKey != null || gateway != null || nameServer != null) {
            throw Failure.badInput(
                    "--image needs --ssh-key FILE, and only --image takes --ssh-key, --gateway and --dns");
        }
        if (bridge == null ? address != null : !forward.isEmpty()) {
            throw Failure.badInput("--address needs --bridge, and --forward is for a machine without one");
        }
        if (!emulated && !HardwareVirtualization.isThere()) {
            throw Failure.badInput(
                    "this host has no hardware virtualization. Switch on VT-x or AMD-V in its BIOS, or add --emulated");
        }
    }
}
