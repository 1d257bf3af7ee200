package dev.holdfast.cluster.release;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The report of the release that last ran in a node's folder. Releases before 0.4 neither write nor read it. */
public record VersionFile(NodeFolder folder) {

    public Path path() {
        return folder.machine().resolve("version");
    }

    /** Empty if the file is missing or damaged, which keeps no node from starting. */
    public Optional<VersionReport> read() {
        try {
            return VersionReport.parse(Files.readString(path()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    public void write(VersionReport report) throws IOException {
        if (!read().equals(Optional.of(report))) {
            AtomicFile.replace(path(), report.text());
        }
    }
}
