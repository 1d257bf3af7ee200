package dev.holdfast.lab.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.MachineSpec.Accelerator;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.lab.load.LoadSettings;
import dev.holdfast.qemu.command.HardwareVirtualization;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A small virtual machine; {@code infra/examples/vm.yaml} is one for use by hand. */
final class MachineGuest implements DemoGuest {

    private static final String DISK = "system.raw";
    private final MachineInside inside;
    private final ReplicationPolicy.Mode mode;
    private final String name;

    MachineGuest(MachineInside inside) {
        this(inside, ReplicationPolicy.Mode.SNAPSHOTS, inside.kind());
    }

    private MachineGuest(MachineInside inside, ReplicationPolicy.Mode mode, String name) {
        this.inside = inside;
        this.mode = mode;
        this.name = name;
    }

    @Override
    public DemoGuest synchronous() {
        return new MachineGuest(inside, ReplicationPolicy.Mode.SYNCHRONOUS, name);
    }

    @Override
    public DemoGuest named(String other) {
        return new MachineGuest(inside, mode, other);
    }

    @Override
    public String kind() {
        return inside.kind();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int port() {
        return inside.outerPort();
    }

    @Override
    public Optional<String> missing() {
        return QemuProgram.find().isPresent()
                ? MachineImage.missing().or(inside.content()::missing)
                : Optional.of("QEMU is not installed here: apt install qemu-system-x86 (or your system's package of it)");
    }

    /** Its disk waits on every node: which of them starts it first is the cluster's to say. */
    @Override
    public void prepare(LocalCluster cluster) {
        Path image = MachineImage.make(inside.imageOptions());
        letPass(cluster.folder().root());
        for (String node : cluster.config().nodes()) {
            try {
                StagedVolume volume =
                        StagedVolume.of(cluster.folder().node(node).volumes(), cluster.config().datasetOf(node), name());
                MachineImage.run("cp", "--sparse=always", image.toString(), volume.open().resolve(DISK).toString());
                volume.complete();
            } catch (IOException failed) {
                throw Failure.failed("cannot copy the virtual machine's disk to node " + node + ": " + failed.getMessage(), failed);
            }
        }
    }

    /** QEMU runs as a user of its own, and the cluster's folder may be for us alone. */
    private static void letPass(Path folder) {
        try {
            MachineImage.run("chmod", "o+x", folder.toString());
        } catch (IOException failed) {
            throw Failure.failed(failed.getMessage(), failed);
        }
    }

    @Override
    public GuestSpec spec(String address, Path evidence, Duration interval) {
        ReplicationPolicy usual = ReplicationPolicy.DEFAULT;
        boolean emulated = !HardwareVirtualization.isThere();
        return GuestSpec.builder()
                .set(GuestSpec::name, name())
                .set(GuestSpec::address, address)
                .set(GuestSpec::port, port())
                .set(GuestSpec::probe, inside.content().probe())
                .set(GuestSpec::replication, usual.toBuilder()
                        .set(ReplicationPolicy::mode, mode)
                        .set(ReplicationPolicy::interval, interval)
                        .set(ReplicationPolicy::keepTargets, usual.keep())
                        .build())
                .set(GuestSpec::stopGrace, GuestSpec.MACHINE_STOP_GRACE)
                .set(GuestSpec::machine, MachineSpec.builder()
                        .set(MachineSpec::memoryBytes, inside.memory())
                        .set(MachineSpec::cpu, emulated ? "max" : "host")
                        .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, DISK).build()))
                        .set(MachineSpec::network, List.of(MachineNetwork.builder()
                        .set(MachineNetwork::forward, Map.of(Integer.toString(port()), inside.innerPort()))
                        .build()))
                        .set(MachineSpec::agent, true)
                        .set(MachineSpec::accelerator, emulated ? Accelerator.EMULATED : Accelerator.KVM)
                        .build())
                .build();
    }

    @Override
    public LoadSettings load(String address, String run) {
        return inside.content().load(address, run);
    }

    /** It boots in that time. */
    @Override
    public Duration beyondSilence() {
        return Duration.ofSeconds(HardwareVirtualization.isThere() ? 20 : 60);
    }

    /** QEMU leaves no evidence itself: its processes are watched from outside. */
    @Override
    public Runnable witness(Path evidence) {
        return MachineWitness.begin(name(), evidence)::end;
    }

    @Override
    public BitSet keptRows(Path aside, String run) throws IOException {
        return inside.content().keptRows(aside.resolve(DISK), run);
    }
}
