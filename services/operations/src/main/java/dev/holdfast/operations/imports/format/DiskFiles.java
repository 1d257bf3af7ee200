package dev.holdfast.operations.imports.format;

import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.imports.Tool;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Where the disks are that a description names: as a person says, by their path, or as Proxmox says. */
public final class DiskFiles {

    private static final String PROXMOX = "pvesm";

    private final Map<String, Path> named;
    private final Set<String> used = new HashSet<>();

    /** @param named files by the name that the description has for the disk */
    public DiskFiles(Map<String, Path> named) {
        this.named = named;
    }

    /** Empty if nobody knows. */
    Optional<Path> find(String label, String volume) {
        if (named.containsKey(label)) {
            used.add(label);
            return Optional.of(named.get(label));
        }
        if (volume.startsWith("/")) {
            return Optional.of(Path.of(volume));
        }
        if (!SearchPath.here().has(PROXMOX)) {
            return Optional.empty();
        }
        Tool.Result path = Tool.run(List.of(PROXMOX, "path", volume));
        return path.status() == 0 ? Optional.of(Path.of(path.output().strip())) : Optional.empty();
    }

    /** Names that a person gave and that no disk has: probably mistyped. */
    public List<String> unused() {
        return named.keySet().stream().filter(label -> !used.contains(label)).sorted().toList();
    }
}
