package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.guard.process.Account;
import dev.holdfast.guard.process.AccountLookup;
import dev.holdfast.guard.process.GuestSecrets;
import dev.holdfast.guard.process.NativeCalls;
import dev.holdfast.guard.protocol.GuestAddress;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.guard.qemu.MachineSockets;
import dev.holdfast.recovery.machine.Likeness;
import dev.holdfast.recovery.machine.MachineProgram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a guest's specification comes to on this node: the program that the guard starts.
 *
 * @param likeness of a virtual machine; null for others, or if it is not known
 * @param memory that a virtual machine goes on with; null for none
 */
record GuestProgram(StartOrder order, Likeness likeness, InputStream memory) {

    private static final Logger LOG = LoggerFactory.getLogger(GuestProgram.class);

    /**
     * @throws InvalidGuestSpec if a placeholder has no value here, or this node does not know its account
     * @throws IOException if what it needs on this node is missing or cannot be made
     */
    static GuestProgram of(StartGuest order, NodeFacts node) throws IOException {
        Files.createDirectories(node.logs());
        return order.spec().machine() == null
                ? new GuestProgram(process(order, node), null, null)
                : machine(order, node);
    }

    /** The guard did not confirm its start. Never fails, because the guest may be running all the same. */
    void close() {
        try {
            if (memory != null) {
                memory.close();
            }
        } catch (IOException failed) {
            LOG.warn("Cannot close the saved memory of a virtual machine: {}", failed.getMessage());
        }
    }

    private static StartOrder process(StartGuest order, NodeFacts node) throws IOException {
        GuestSpec spec = order.spec();
        Placeholders values = node.placeholders().apply(order);
        Account account = null;
        Map<String, String> environment = new HashMap<>();
        if (spec.runAs() != null) {
            account = AccountLookup.of(spec.runAs());
            environment.putAll(AccountLookup.environment(spec.runAs()));
            letIn(account, node.volumes().live(spec.name()), order.newVolume());
        }
        environment.putAll(new GuestSecrets().environment(spec.environmentWith(values)));
        return start(order, node, spec.commandWith(values), environment).as(account, spec.limits());
    }

    private static GuestProgram machine(StartGuest order, NodeFacts node) throws IOException {
        GuestSpec spec = order.spec();
        Placeholders values = node.placeholders().apply(order);
        Path live = node.volumes().live(spec.name());
        MachineSockets sockets = MachineSockets.of(node.run(), spec.name());
        MachineProgram machine = MachineProgram.of(spec, live, values.address(), sockets, node.machineId());
        if (machine.account() != null) {
            letIn(machine.account(), live, order.newVolume());
            letIn(machine.account(), sockets.folder(), true);
        }
        Map<String, String> environment = new GuestSecrets().environment(spec.environmentWith(values));
        // Last of all: it is gone from here on, whatever becomes of the start.
        InputStream memory = node.moves().take(order, machine.likeness(), node.volumes()).orElse(null);
        List<String> command =
                memory == null ? machine.command() : MachineProgram.awaitingMemory(machine.command(), sockets);
        return new GuestProgram(
                start(order, node, command, environment)
                        .as(machine.account(), spec.limits())
                        .with(machine.taps()),
                machine.likeness(), memory);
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
                node.volumes().live(spec.name()),
                node.logs().resolve("guest-" + spec.name() + ".log").toAbsolutePath(),
                spec.network() == null
                        ? null
                        : new GuestAddress(spec.network().interfaceName(), spec.address(), spec.network().prefix()));
    }
}
