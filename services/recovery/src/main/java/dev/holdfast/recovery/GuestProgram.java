package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.AccountLookup;
import dev.holdfast.host.process.GuestSecrets;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.command.Disks;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a guest's specification comes to on this node: the program that the guard starts. */
final class GuestProgram {

    private static final Logger LOG = LoggerFactory.getLogger(GuestProgram.class);

    private GuestProgram() {}

    /**
     * @throws InvalidGuestSpec if a placeholder has no value here, or this node does not know its account
     * @throws Lack if this node lacks something that another may have
     * @throws IOException if what it needs in its volume is missing or cannot be made
     */
    static StartOrder of(StartGuest order, NodeFacts node) throws IOException {
        Files.createDirectories(node.logs());
        Lookups lookups = Lookups.fresh();
        new StartCheck(order.spec(), node.placeholders().apply(order), node, lookups).now();
        return order.spec().machine() == null
                ? process(order, node, lookups)
                : machine(order, node, lookups);
    }

    private static StartOrder process(StartGuest order, NodeFacts node, Lookups lookups) throws IOException {
        GuestSpec spec = order.spec();
        Placeholders values = node.placeholders().apply(order);
        Account account = null;
        Map<String, String> environment = new HashMap<>();
        if (spec.runAs() != null) {
            account = lookups.account(spec.runAs());
            environment.putAll(AccountLookup.environment(spec.runAs()));
            letIn(account, node.volumes().live(spec.storageName()), order.newVolume());
        }
        environment.putAll(new GuestSecrets().environment(spec.environmentWith(values)));
        return start(order, node, spec.commandWith(values), environment).as(account, spec.limits());
    }

    private static StartOrder machine(StartGuest order, NodeFacts node, Lookups lookups) throws IOException {
        GuestSpec spec = order.spec();
        Placeholders values = node.placeholders().apply(order);
        Path live = node.volumes().live(spec.storageName());
        MachineSockets sockets = MachineSockets.of(node.run(), spec.name());
        if (order.incoming() == null) {
            awaitVolume(sockets);
        }
        // A first start has empty disks or those of an import, a backup or a clone; these last two may begin with anything.
        if (!order.newVolume() && order.replacement() == null) {
            new Disks(live).requireRaw(spec.machine(), file -> node.volumes().isInSnapshot(spec.storageName(), file));
        }
        node.volumes().expectDisks(spec.storageName(), spec.machine().disks());
        MachineProgram machine =
                MachineProgram.of(spec, live, values.address(), sockets, node.machineId(), lookups, order.generationId());
        if (machine.account() != null) {
            letIn(machine.account(), live, order.newVolume());
            letIn(machine.account(), sockets.folder(), true);
        }
        Map<String, String> environment = new HashMap<>(new GuestSecrets().environment(spec.environmentWith(values)));
        machine.missingDiscs().stream().filter(disc -> !disc.equals(MachineDisk.NO_DISC)).forEach(disc -> sayEmptyDrive(spec, node, disc));
        List<String> command = machine.command();
        if (order.incoming() != null) {
            command = MachineProgram.awaitingMemory(command, sockets);
            environment.put(StartOrder.ADDRESS_AFTER, sockets.arrived().toString());
        }
        return start(order, node, command, environment).as(machine.account(), spec.limits()).with(machine.taps());
    }

    /** A late write of a live migration that has ended must not land below a machine. */
    private static void awaitVolume(MachineSockets sockets) throws IOException {
        for (int looks = 0; looks < 100; looks++) {
            try (Closeable free = sockets.lockVolume()) {
                if (free != null) {
                    return;
                }
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        throw new IOException("a live migration still writes to its volume");
    }

    /** In the node's log, and in that of the guest. */
    private static void sayEmptyDrive(GuestSpec spec, NodeFacts node, String disc) {
        String says = "Guest " + spec.name() + " starts with an empty drive: its disc " + disc + " is missing or cannot be read";
        LOG.warn("{}", says);
        try {
            Files.writeString(log(spec, node), Instant.now() + " holdfast: " + says + "\n",
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            LOG.warn("Cannot write to the log of guest {}: {}", spec.name(), failed.getMessage());
        }
    }

    private static Path log(GuestSpec spec, NodeFacts node) {
        return node.logOf(spec.name());
    }

    /** Without the right to change the user, the guard refuses the start, and says why. */
    private static void letIn(Account account, Path folder, boolean firstStart) throws IOException {
        if (NativeCalls.effectiveUser() == 0) {
            new DataFolder(folder, account).open(firstStart);
        }
    }

    private static StartOrder start(
            StartGuest order, NodeFacts node, List<String> command, Map<String, String> environment) {
        GuestSpec spec = order.spec();
        return new StartOrder(
                spec.name(), order.epoch(), node.incarnation(), command, environment,
                node.volumes().live(spec.storageName()),
                log(spec, node),
                spec.network() == null
                        ? null
                        : new GuestAddress(spec.network().interfaceName(), spec.address(), spec.network().prefix()));
    }
}
