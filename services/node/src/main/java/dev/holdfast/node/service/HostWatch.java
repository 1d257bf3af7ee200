package dev.holdfast.node.service;

import dev.holdfast.core.node.MachineHost;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.host.lookup.Poller;
import dev.holdfast.qemu.command.HardwareVirtualization;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.recovery.host.MemoryReserve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks now and then at what this node has for virtual machines, in a thread of its own: what it found last is at hand at
 * any time.
 */
final class HostWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostWatch.class);

    /** Somebody who adds a bridge or installs QEMU waits no longer. */
    private static final Duration EVERY = Duration.ofSeconds(30);

    private final QemuVersion qemu = new QemuVersion();
    private final MemoryReserve reserve;
    private final Poller<MachineHost> host;
    private final InterfaceWatch interfaces = new InterfaceWatch();

    HostWatch(MemoryReserve reserve) {
        this.reserve = reserve;
        this.host = new Poller<>("host-watch", EVERY, null, this::look);
    }

    /** What was found last; null before the first look is over. */
    MachineHost newest() {
        MachineHost found = host.newest();
        return found == null ? null : found.with(interfaces.newest());
    }

    /** @param action runs when an interface has lost its carrier; it must not block */
    void onCarrierLoss(Runnable action) {
        interfaces.onLoss(action);
    }

    private MachineHost look(MachineHost before) throws InterruptedException {
        try {
            long memory = NodeMemory.now().total();
            MachineHost found =
                    new MachineHost(qemu(), HardwareVirtualization.isThere(), memory, bridges(), List.of(), reserve.bytesOf(memory));
            if (!found.equals(before)) {
                LOG.info("for virtual machines: QEMU {}, KVM {}, bridges {}", found.qemu(), found.kvm(), found.bridges());
            }
            return found;
        } catch (IOException | RuntimeException failed) {
            LOG.warn("cannot check this node's support for virtual machines: {}", failed.toString());
            return before;
        }
    }

    /** Its version; null if there is none. */
    private String qemu() throws InterruptedException {
        Optional<QemuProgram> program = QemuProgram.find();
        return program.isEmpty() ? null : qemu.of(program.get().path());
    }

    /** The kernel gives each bridge a folder of that name. */
    private static List<String> bridges() throws IOException {
        Path interfaces = Path.of("/sys/class/net");
        if (!Files.isDirectory(interfaces)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(interfaces)) {
            return all.filter(each -> Files.isDirectory(each.resolve("bridge")))
                    .map(each -> each.getFileName().toString())
                    .toList();
        }
    }

    @Override
    public void close() {
        interfaces.close();
        host.close();
    }
}
