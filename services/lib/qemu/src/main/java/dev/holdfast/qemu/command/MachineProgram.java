package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.network.Tap;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A virtual machine made ready on this node: nothing that would fail is left to be found out by QEMU.
 *
 * @param command QEMU and its arguments
 * @param account whom it runs as; null for the node's own user
 * @param taps    interfaces that it needs on bridges
 * @param missingDiscs files of the discs whose drives stay empty
 */
public record MachineProgram(List<String> command, Account account, List<Tap> taps, Set<String> missingDiscs) {

    /**
     * The user and group of a machine whose specification names none: on every node the same, as its disks move between
     * them. No entry in /etc/passwd is needed; systemd and Debian give this number to nobody.
     */
    public static final long USER = 60_999;

    static final String NO_QEMU =
            "machine: QEMU is not installed on this node: apt install qemu-system-x86 (or your system's package of it)";

    /**
     * @param live    the guest's live volume
     * @param address where its forwarded ports are taken
     * @param machineId id of this node's (virtual) machine
     * @throws IOException if it cannot run here; says what to do
     */
    public static MachineProgram of(GuestSpec spec, Path live, String address, MachineSockets sockets, String machineId)
            throws IOException {
        return of(spec, live, address, sockets, machineId, Lookups.fresh(), null);
    }

    /** The same, with what {@link Prerequisites} has looked up, and the generation id that the log gives it. */
    public static MachineProgram of(
            GuestSpec spec, Path live, String address, MachineSockets sockets, String machineId, Lookups lookups,
            String generationId) throws IOException {
        MachineSpec machine = spec.machine();
        QemuProgram qemu = QemuProgram.require();
        String type = qemu.type(machine.type(), lookups);
        Account account = account(spec, lookups);
        Set<String> missingDiscs = Discs.missing(machine, live, Prerequisites.runAs(account));
        Disks disks = new Disks(live);
        disks.prepare(machine);
        UefiFiles firmware = UefiFiles.of(machine, live);
        renew(sockets.folder());
        for (Path note : List.of(sockets.addedDisks(), sockets.handedOver(), sockets.loaded(), sockets.arrived())) {
            Files.deleteIfExists(note);
        }
        new RunningDrives(machine, sockets).noteOpened(live, MachineFiles.of(machine).disks());
        Map<Integer, Tap> taps = taps(spec, machineId, account);
        Map<Integer, String> names = new TreeMap<>();
        taps.forEach((card, tap) -> names.put(card, tap.name()));
        QemuCommand command = new QemuCommand(spec.storageName(), machine, new QemuCommand.Here(
                qemu.path(), type, live, address, sockets, firmware, names), missingDiscs, generationId);
        List<String> arguments = Tpm.around(command.arguments(), machine, live, sockets);
        if (machine.tpm()) {
            Tpm.writeSynchronously(live);
        }
        if (account != null && NativeCalls.effectiveUser() == 0) {
            disks.own(machine, firmware, account.user(), account.group());
            // An earlier VM of that name may have had another user.
            Disks.give(sockets.folder(), account.user(), account.group());
            closeToOthers(live);
            closeToOthers(sockets.folder());
        }
        new Likeness(sockets).write(command.devices());
        return new MachineProgram(arguments, account, List.copyOf(taps.values()), missingDiscs);
    }

    /** The hardware address of a card that has none in its specification. */
    public static String defaultMac(String storageName, int card) {
        return QemuCommand.mac(storageName, card);
    }

    /** The command that waits for the machine's memory, and then stays paused. Its source may still hold the forwarded ports. */
    public static List<String> awaitingMemory(List<String> command, MachineSockets sockets) {
        List<String> waiting = new ArrayList<>(command);
        waiting.replaceAll(argument -> argument.startsWith("user,id=net") ? argument.replaceFirst(",hostfwd=.*", "") : argument);
        waiting.addAll(List.of("-S", "-incoming", "unix:" + sockets.memory()));
        return List.copyOf(waiting);
    }

    static Account account(GuestSpec spec, Lookups lookups) throws IOException {
        Optional<RunAs> chosen = MachineUser.chosen(spec);
        if (chosen.isEmpty() && NativeCalls.effectiveUser() != 0) {
            return null;
        }
        long number = MachineUser.assigned(spec).orElse(USER);
        Account plain = chosen.isEmpty() ? new Account(number, number, List.of()) : lookups.account(chosen.get());
        List<Long> groups = new ArrayList<>(plain.groups());
        Path kvm = Path.of("/dev/kvm");
        if (spec.machine().accelerator() == MachineSpec.Accelerator.KVM && Files.exists(kvm)) {
            groups.add(((Integer) Files.getAttribute(kvm, "unix:gid")).longValue());
        }
        return new Account(plain.user(), plain.group(), groups);
    }

    /** By the number of the card. The account is null for that of this process. */
    public static Map<Integer, Tap> taps(GuestSpec spec, String machineId, Account account) {
        Map<Integer, Tap> taps = new TreeMap<>();
        List<MachineNetwork> cards = spec.machine().network();
        for (int i = 0; i < cards.size(); i++) {
            if (cards.get(i).bridge() != null) {
                long user = account == null ? NativeCalls.effectiveUser() : account.user();
                taps.put(i, new Tap(Tap.name(machineId, spec.name(), i), cards.get(i).bridge(), user,
                        Objects.requireNonNullElse(cards.get(i).vlan(), Tap.NO_VLAN)));
            }
        }
        return taps;
    }

    private static void closeToOthers(Path folder) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(folder);
        if (mode.removeAll(PosixFilePermissions.fromString("------rwx"))) {
            Files.setPosixFilePermissions(folder, mode);
        }
    }

    /** Sockets of a machine that was killed stay. */
    private static void renew(Path folder) throws IOException {
        Files.createDirectories(folder);
        try (Stream<Path> left = Files.list(folder)) {
            for (Path each : left.toList()) {
                Files.delete(each);
            }
        }
    }
}
