package dev.holdfast.node.service;

import dev.holdfast.cluster.release.VersionFile;
import dev.holdfast.cluster.release.VersionReport;
import dev.holdfast.encoding.RegisteredSchemas;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's {@link VersionReport} current, in memory and in its folder. */
public final class OwnVersion {

    private static final Logger LOG = LoggerFactory.getLogger(OwnVersion.class);

    private final VersionFile file;
    private volatile VersionReport report;

    OwnVersion(String clusterId, VersionFile file) {
        this.file = file;
        this.report = VersionReport.own(clusterId, List.of());
    }

    public VersionReport report() {
        return report;
    }

    /** These schemas are in force now. The caller reads the log, so it does not wait for the disk. */
    void note(RegisteredSchemas inForce) {
        report = VersionReport.own(
                report.clusterId(),
                inForce.schemas().stream()
                        .map(RegisteredSchemas.RegisteredSchema::derivedId)
                        .toList());
        Thread.ofPlatform().daemon().name("version-file").start(this::write);
    }

    private synchronized void write() {
        try {
            file.write(report);
        } catch (IOException failed) {
            LOG.warn("Cannot write {}: {}", file.path(), failed.toString());
        }
    }
}
