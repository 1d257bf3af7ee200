package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Three bare hosts with the package and disks that can lose their power, and a client. They have no cluster yet. */
@NullMarked
final class LabHosts implements AutoCloseable {

    /** It has the name of the unit after which a node starts. */
    private static final String ZFS_UNIT = """
            [Service]
            ExecStartPre=mknod -m 666 /dev/fuse c 10 229
            ExecStartPre=mkdir -p /run/lock
            ExecStart=zfs-fuse --no-daemon --no-kstat-mount
            ExecStartPost=sh -c 'until zpool list; do sleep 0.2; done'
            [Install]
            WantedBy=multi-user.target
            """;

    private final LabMachines lab = new LabMachines("client");
    private final Path folder;
    private final LabDisks disks;

    LabHosts() throws IOException {
        folder = Files.createTempDirectory(Path.of("/var/tmp"), "holdfast-disks-");
        disks = new LabDisks(lab, folder);
    }

    /** Switches them on, and installs the package. */
    void install() throws IOException {
        LoopFileSystem.assumePossible();
        for (String host : LabMachines.VOTERS) {
            disks.add(host);
            lab.on(host);
        }
        lab.install(LabMachines.PACKAGE, "a", "b", "c");
    }

    /** Gives each host a zfs-fuse of its own, with the pool "tank" on its disk. */
    void makePools() {
        for (String host : LabMachines.VOTERS) {
            lab.write(host, "/etc/systemd/system/zfs-mount.service", ZFS_UNIT);
            lab.run(host, """
                    set -e; rm -f /var/lib/zfs/zpool.cache; systemctl enable --now zfs-mount
                    truncate -s 8G /var/lib/holdfast/tank; zpool create -m none tank /var/lib/holdfast/tank; sync -f /var/lib/holdfast
                    """);
        }
    }

    LabMachines lab() {
        return lab;
    }

    void cutPower(String... hosts) {
        disks.cutPower(hosts);
    }

    /** Starts the command, cuts the power of a host once it has printed that, and boots the host again. Returns the command. */
    LabProcess cutAt(String printed, String victim, LabProcess command) {
        command.awaitOutput(printed);
        cutPower(victim);
        System.out.printf(
                "%tT the power of %s is cut after:%n%s", System.currentTimeMillis(), victim, command.output());
        lab.on(victim);
        return command;
    }

    /** Waits until the status on that host has a line that matches. */
    void awaitStatus(String host, String pattern) {
        lab.run(host, """
                for _ in $(seq 60); do holdfast status > status 2>&1; grep -E '%s' status && exit; sleep 2; done
                cat status; exit 1""".formatted(pattern));
    }

    /** The lines with that word in the log of its node, also while it is off. */
    String linesOfLog(String host, String word) {
        return Command.of("grep", "--text", word, log(host).toString())
                .attempt()
                .output();
    }

    private Path log(String host) {
        return disks.mountPoint(host).resolve(host).resolve("logs/node.log");
    }

    /** The journal replays, and proves that no guest ran twice. */
    void assertAudited(String host) {
        assertThat(List.of("replay", "audit")).allSatisfy(verb -> lab.run(host, "holdfast " + verb));
    }

    @Override
    public void close() throws IOException {
        try {
            for (String host : LabMachines.VOTERS) {
                Path log = log(host);
                if (Files.exists(log)) {
                    Files.copy(
                            log, Path.of("target", "lab-host-" + host + ".log"), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            lab.close();
        } finally {
            disks.close();
        }
        FileTree.delete(folder);
    }
}
