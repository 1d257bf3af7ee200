package dev.holdfast.guard.protocol;

import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.network.Tap;
import dev.holdfast.host.process.Account;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What to start. The guard adds HOLDFAST_GUEST, HOLDFAST_NODE, HOLDFAST_MACHINE, HOLDFAST_EPOCH and
 * HOLDFAST_INCARNATION to the environment; the process leads a session of its own and gets no input.
 *
 * @param guest name of the guest
 * @param epoch epoch of this run; the guard only hands it on and compares it, floors are recovery's
 * @param incarnation the incarnation the start was decided for; must be the armed one
 * @param command the program and its arguments, not empty; found on the guard's PATH if it has no slash
 * @param environment added to the guard's own environment
 * @param directory existing working directory, absolute
 * @param log file that output and errors are appended to, absolute; its folder must exist
 * @param address the machine has it from before the guest starts until it ends; null for none
 * @param account whom its processes run as; null for the guard's own
 * @param limits what they may take of the machine; null for no limit
 * @param taps interfaces on bridges that it has while it runs; for a virtual machine
 */
public record StartOrder(
        String guest,
        long epoch,
        Incarnation incarnation,
        List<String> command,
        Map<String, String> environment,
        Path directory,
        Path log,
        GuestAddress address,
        Account account,
        ResourceLimits limits,
        List<Tap> taps) {

    /** A variable of the environment that names a file: the address is added only once that exists. */
    public static final String ADDRESS_AFTER = "HOLDFAST_ADDRESS_AFTER";

    public StartOrder {
        if (guest.isBlank()) {
            throw new IllegalArgumentException("guest: is empty, give the guest's name");
        }
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        taps = List.copyOf(taps);
        if (command.isEmpty()) {
            throw new IllegalArgumentException("command: is empty, give the program to start");
        }
        requireAbsolute("directory", directory);
        requireAbsolute("log", log);
    }

    /** One that runs as the guard does, without a limit. */
    public StartOrder(
            String guest,
            long epoch,
            Incarnation incarnation,
            List<String> command,
            Map<String, String> environment,
            Path directory,
            Path log,
            GuestAddress address) {
        this(guest, epoch, incarnation, command, environment, directory, log, address, null, null, List.of());
    }

    /** The same guest with an account and limits; each may be null. */
    public StartOrder as(Account runsAs, ResourceLimits within) {
        return new StartOrder(
                guest, epoch, incarnation, command, environment, directory, log, address, runsAs, within, taps);
    }

    /** The same guest with these interfaces. */
    public StartOrder with(List<Tap> interfaces) {
        return new StartOrder(
                guest, epoch, incarnation, command, environment, directory, log, address, account, limits, interfaces);
    }

    private static void requireAbsolute(String field, Path path) {
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException(field + ": '" + path + "' is relative, give an absolute path");
        }
    }
}
