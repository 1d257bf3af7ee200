package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.host.lookup.HardwareWatchdog;
import dev.holdfast.host.process.Command;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what would keep a new node from running on this machine. Each finding ends with its remedy. */
final class MachineCheck {

    /** Below it, doctor warns. */
    private static final long LEAST_FREE_BYTES = 2L << 30;
    private static final Set<String> NO_LOCAL_DISK = Set.of("tmpfs", "ramfs", "nfs", "nfs4", "cifs", "smb3");
    private static final String PATH_OF_UNITS = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private MachineCheck() {}

    /**
     * @param dataset empty for plain directories
     * @throws Failure with all findings, one on a line
     */
    static void require(ClusterFolder folder, String address, String dataset, boolean keepsVolumes) throws IOException {
        LocalNetwork.requireOwn(address);
        FileBundle.makeFolder(folder.root());
        FileStore store = Files.getFileStore(folder.root());
        Stream<Optional<String>> ofEmptyHost = keepsVolumes ? Stream.empty() : Stream.of(oldData(folder), zfs(dataset));
        String findings = Stream.concat(ofEmptyHost, Stream.of(java(), disk(folder.root(), store.type(), store.getUsableSpace())))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("\n"));
        if (!findings.isEmpty()) {
            throw Failure.failed(findings);
        }
    }

    /** What does not keep the node from running, and is easier to mend now than later. */
    static List<String> advice(ClusterFolder folder, boolean hasDirectories) throws IOException {
        return advice(Files.getFileStore(folder.root()).type(), hasDirectories, HardwareWatchdog.find());
    }

    static List<String> advice(String fileSystem, boolean hasDirectories, Optional<HardwareWatchdog> watchdog) {
        List<String> lines = new ArrayList<>();
        if (hasDirectories && fileSystem.equals("zfs")) {
            lines.add("warning: the volumes will be directories on ZFS, where each snapshot can stall a virtual machine for seconds. "
                    + "That cannot be changed later: better make the cluster with --dataset POOL/holdfast");
        }
        watchdog.ifPresent(found -> lines.add(
                "note: this host has the watchdog device %s (%s), which resets it if Linux hangs. To use it, add 'watchdog: %1$s' to "
                        .formatted(found.device(), found.identity()) + "the node's node.yaml, restart the node, and run 'watchdog test'"));
        return lines;
    }

    /** The line that takes a node off this machine and keeps its data. */
    static String reset(String node) {
        return "systemctl disable --now holdfast@%s && mv -T %2$s %2$s.old".formatted(node, UnitFolder.FOLDER.root());
    }

    private static Optional<String> oldData(ClusterFolder folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder.root())) {
            return entries
                    .filter(entry -> entry.equals(folder.clusterYaml()) || entry.equals(folder.secrets().folder())
                            || Files.exists(new NodeFolder(entry).machine()))
                    .findFirst()
                    .map(entry -> "%s belongs to an earlier cluster. Stop its node, then: mv -T %2$s %2$s.old".formatted(entry, folder.root()));
        }
    }

    /** This process may have found its Java by variables that a unit does not have. */
    private static Optional<String> java() {
        Command.Result run = Command.of("env", "-i", PATH_OF_UNITS, "/usr/bin/holdfast", "--version").withErrors().attempt();
        return run.succeeded()
                ? Optional.empty()
                : Optional.of("systemd cannot run Holdfast (" + run.output().strip() + "). Give it this Java: ln -sT "
                        + System.getProperty("java.home") + " /opt/jdk-holdfast");
    }

    static Optional<String> disk(Path folder, String type, long freeBytes) {
        String remedy = "mount /dev/DISK " + folder;
        if (NO_LOCAL_DISK.contains(type)) {
            return Optional.of(folder + " is on " + type + " and must be on a local disk: " + remedy);
        }
        return freeBytes >= LEAST_FREE_BYTES
                ? Optional.empty()
                : Optional.of("%s has %s free and needs %s to begin. Make room, or give it a disk: %s"
                        .formatted(folder, Size.of(freeBytes), Size.of(LEAST_FREE_BYTES), remedy));
    }

    static Optional<String> zfs(String dataset) {
        if (dataset.isEmpty()) {
            return Optional.empty();
        }
        Command.Result pools = Command.of("zpool", "list", "-H", "-o", "name").withErrors().attempt();
        if (!pools.succeeded()) {
            return Optional.of("ZFS does not work (" + pools.output().strip().replace('\n', ' ') + "). Install it from Debian's contrib: "
                    + "apt install linux-headers-$(uname -r) zfs-dkms zfsutils-linux && modprobe zfs");
        }
        String pool = dataset.split("/")[0];
        if (pools.output().strip().lines().noneMatch(pool::equals)) {
            return Optional.of("there is no ZFS pool " + pool + ". Make it on three or more empty disks, so that one may fail: "
                    + "zpool create " + pool + " raidz1 /dev/DISK1 /dev/DISK2 /dev/DISK3 (on two disks: mirror)");
        }
        return Command.of("zfs", "list", "-H", "-r", "-o", "name", dataset).withErrors().attempt().output().strip().lines()
                .filter(name -> name.matches(Pattern.quote(dataset) + "/[^/]+/(live|replica)"))
                .findFirst()
                .map(name -> "%s is a volume of an earlier node. Move it away: zfs rename %2$s %2$s-old".formatted(name, dataset));
    }
}
