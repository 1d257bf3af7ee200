package dev.holdfast.operations.imports.format;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.Names;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.lab.fuzz.FuzzTarget;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The descriptions of Proxmox, libvirt and OVF, an OVA, and the headers of disk images. */
@NullMarked
public final class ImportTarget implements FuzzTarget {
    private static final Path EXAMPLES = Path.of("../../services/lib/operations/src/test/resources/machines");

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (Path example : FileTree.children(EXAMPLES)) {
            seeds.add(Files.readAllBytes(example));
        }
        return seeds;
    }

    @Override
    public void parse(byte[] input, Path folder) throws IOException {
        // A description names its disks, and no file of this host must be opened for that.
        String text = Names.of(input).replaceAll("/(?!>)(?<!</)|&#", "_");
        Path file = Files.write(folder.resolve("100.conf"), Names.bytes(text));
        DiskFiles disks = new DiskFiles(Map.of(), null, new SearchPath(List.of()));
        attempt(() -> ProxmoxFile.read(file, disks));
        attempt(() -> LibvirtFile.read(file, Xml.parse("vm.xml", text), disks));
        attempt(() -> OvfFile.read(
                "vm.ovf", Xml.parse("vm.ovf", text), _ -> Optional.of(DiskImage.of(file, ImageFormat.RAW))));
        attempt(() -> new OvaFile(file).read());
        for (ImageFormat format : ImageFormat.values()) {
            attempt(() -> ImageHeader.check(DiskImage.of(file, format)));
        }
    }

    private static void attempt(Runnable parser) {
        try {
            parser.run();
        } catch (Failure _) {
            // Refused.
        }
    }
}
