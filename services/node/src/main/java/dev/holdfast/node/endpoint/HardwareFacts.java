package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.lookup.HardwareWatchdog;
import dev.holdfast.host.process.Command;
import dev.holdfast.qemu.command.UefiFiles;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import dev.holdfast.storage.zfs.pool.PoolCare;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lines for {@link Installed} about this host itself, which doctor compares with the others and with what is advised. */
final class HardwareFacts {

    private static final Duration ZFS_ANSWERS_WITHIN = Duration.ofSeconds(2);
    /** Readers strip the answer, so no line may end with an empty field. */
    private static final String NONE = "none";

    private HardwareFacts() {}

    static String here(NodeConfig config, NodeFolder folder, Collection<GuestSpec> guests) {
        StringBuilder lines = new StringBuilder();
        for (GuestSpec guest : guests) {
            if (guest.machine() != null && guest.machine().clock() == MachineSpec.HardwareClock.LOCALTIME) {
                line(lines, "zone", guest.name(), "", offsets());
            }
        }
        if (guests.stream()
                        .anyMatch(guest ->
                                guest.machine() != null && guest.machine().secureBoot())
                && UefiFiles.lacksCurrentCertificates()) {
            line(lines, "certificates", "", "", "2011");
        }
        config.cluster()
                .datasetOf(config.node())
                .flatMap(dataset -> PoolCare.of(new ZfsCommand(ZFS_ANSWERS_WITHIN), dataset))
                .ifPresent(pool -> {
                    line(lines, "redundant", "", pool.pool(), Boolean.toString(pool.isRedundant()));
                    line(lines, "scrubbed", "", pool.pool(), Objects.toString(pool.scrubbedAt(), NONE));
                    line(lines, "zfs-cache", "", zfsParameter("zfs_arc_max"), zfsParameter("zfs_arc_shrinker_limit"));
                });
        if (!namesWatchdog(folder)) {
            line(
                    lines,
                    "unused-watchdog",
                    "",
                    "",
                    HardwareWatchdog.find()
                            .map(found -> found.device().toString())
                            .orElse(NONE));
        }
        return lines.toString();
    }

    /** zfs-fuse has none. */
    private static String zfsParameter(String name) {
        try {
            return Files.readString(Path.of("/sys/module/zfs/parameters", name)).strip();
        } catch (IOException _) {
            return NONE;
        }
    }

    private static boolean namesWatchdog(NodeFolder folder) {
        try {
            return ConfigFile.watchdog(folder.nodeYaml()).isPresent();
        } catch (InvalidConfig | UncheckedIOException beingEdited) {
            return true;
        }
    }

    /** In January and in July, as QEMU would find them now. Zones that agree on both are the same for a machine. */
    private static String offsets() {
        return Stream.of("Jan 15", "Jul 15")
                .map(day -> Command.of("env", "-u", "TZ", "date", "-d", day, "+UTC%:z")
                        .attempt()
                        .output()
                        .strip())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    private static void line(StringBuilder lines, String... fields) {
        lines.append(String.join("\t", fields)).append('\n');
    }
}
