package dev.holdfast.node.disk;

import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the live volumes of a disk that went back branches, before anything is received or promoted beside them. */
public final class OlderVolumes {

    private static final Logger LOG = LoggerFactory.getLogger(OlderVolumes.class);

    private OlderVolumes() {}

    private static Path mark(Path machineFolder) {
        return machineFolder.resolve("older-volumes");
    }

    static void order(Path machineFolder) throws IOException {
        AtomicFile.replace(mark(machineFolder), "");
    }

    /** Does what was ordered and not done yet. Nothing may run on any volume here. */
    public static void setAside(Path machineFolder, VolumeDriver driver) throws IOException {
        if (!Files.exists(mark(machineFolder))) {
            return;
        }
        for (String guest : driver.guests()) {
            if (driver.hasLive(guest)) {
                driver.setAside(guest, FoundBranch.ofOlderDisk(), driver.divergence(guest, ""));
                LOG.warn("the volume of {} is outdated and is kept as a branch", guest);
            }
        }
        Files.delete(mark(machineFolder));
    }
}
