package dev.holdfast.operations.imports.format;

import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.imports.Tool;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Where the disks are that a description names: as a person says, by their path, or as Proxmox says. */
public final class DiskFiles {

    private static final String PROXMOX = "pvesm";

    private final Map<String, Path> named;
    private final ImageFormat format;
    private final SearchPath programs;
    private final Set<String> used = new HashSet<>();

    /** @param named files by the name that the description has for the disk */
    public DiskFiles(Map<String, Path> named) {
        this(named, null, SearchPath.here());
    }

    /** @param format what a person says of disks whose names mislead; null for nothing */
    public DiskFiles(Map<String, Path> named, ImageFormat format, SearchPath programs) {
        this.named = named;
        this.format = format;
        this.programs = programs;
    }

    /** The file that a person gave for that disk. */
    Optional<Path> given(String label) {
        used.add(label);
        return Optional.ofNullable(named.get(label));
    }

    /** Empty if nobody knows. */
    Optional<Path> find(String label, String volume) {
        return given(label).or(() -> volume.startsWith("/") ? Optional.of(Path.of(volume)) : Optional.empty());
    }

    /**
     * As {@link #find}, for a volume of Proxmox.
     *
     * @throws Failure if Proxmox knows it, and it cannot be opened as it is
     */
    Optional<Path> findOnProxmox(String label, String volume) {
        return find(label, volume).or(() -> programs.find(PROXMOX)
                .map(pvesm -> Tool.run(List.of(pvesm.toString(), "path", volume)))
                .filter(answer -> answer.status() == 0)
                .map(answer -> present(label, answer.output().strip())));
    }

    /** Proxmox deactivates the logical volumes of a stopped machine, and answers with an address for Ceph and iSCSI. */
    private static Path present(String label, String answer) {
        if (!answer.startsWith("/")) {
            throw Failure.badInput("%s is not a file. Export it with \"qemu-img convert -p -O raw '%s' %1$s.raw\", and add --disk %1$s=%1$s.raw"
                    .formatted(label, answer));
        }
        Path path = Path.of(answer);
        if (!Files.exists(path) && path.startsWith("/dev") && path.getNameCount() == 3) {
            throw Failure.badInput("%s: %s is not active. Run 'lvchange -ay -K %s' first".formatted(label, path, path.subpath(1, 3)));
        }
        return path;
    }

    /**
     * Of the formats that the person, the description and the file's name say, the first that fits. The content alone never
     * decides: a machine can write any header into its raw disk.
     *
     * @param described null if the description says none
     */
    public DiskImage image(Path file, ImageFormat described) {
        ImageFormat byName = file.startsWith("/dev") ? ImageFormat.RAW : ImageFormat.isNamedLikeOne(file) ? ImageFormat.ofName(file) : null;
        List<DiskImage> said = Stream.of(format, described, byName).filter(Objects::nonNull).map(each -> DiskImage.of(file, each)).toList();
        if (said.isEmpty()) {
            return DiskImage.of(file, ImageFormat.ofName(file));
        }
        return said.stream().filter(image -> Files.isReadable(file) && ImageHeader.fits(image)).findFirst().orElse(said.getFirst());
    }

    /** Names that a person gave and that no disk has: probably mistyped. */
    public List<String> unused() {
        return named.keySet().stream().filter(label -> !used.contains(label)).sorted().toList();
    }
}
