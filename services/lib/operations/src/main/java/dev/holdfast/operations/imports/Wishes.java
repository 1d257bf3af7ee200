package dev.holdfast.operations.imports;

import dev.holdfast.operations.imports.format.ImageFormat;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What a person says about an import, besides the source.
 *
 * @param name of the guest; null for that of the source
 * @param format of a disk image whose name does not say it; null otherwise
 * @param disks files by the name that the description has for the disk
 * @param bridges as {@link BridgeMapping} reads them; none for those of the source that are here, or forwarded ports
 * @param forward port outside to port inside; empty for ssh, or the screen of Windows
 * @param address that the machine has inside; null if it is not known
 * @param port of its service; 0 for the usual one
 * @param agent whether qemu-guest-agent runs in it, whatever the source says
 */
public record Wishes(String name, ImageFormat format, Map<String, Path> disks, List<String> bridges, Map<Integer, Integer> forward,
                     String address, int port, boolean agent) {

    public Wishes {
        disks = Map.copyOf(disks);
        bridges = bridges == null ? List.of() : List.copyOf(bridges);
        forward = Map.copyOf(forward);
    }
}
