package dev.holdfast.replication;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports branches that this node keeps without an order, so that people find them listed and they expire as others do. The
 * reports name the guest by its storage name.
 */
final class FoundBranches {

    private static final Logger LOG = LoggerFactory.getLogger(FoundBranches.class);

    private final Owner node;
    private final VolumeDriver driver;
    private final Consumer<ReplicaReport> reports;

    FoundBranches(Owner node, VolumeDriver driver, Consumer<ReplicaReport> reports) {
        this.node = node;
        this.driver = driver;
        this.reports = reports;
    }

    void tell(String guest, Aside aside) {
        reports.accept(new ReplicaReport.SetAsideDone(
                guest, node.node(), node.incarnation(), FoundBranch.epochOf(aside.name()), aside.name(),
                aside.divergentBytes(), null));
    }

    /** Once for each incarnation: a report may have been lost, and the log forgets those of a node that joined anew. */
    void tellAll() {
        try {
            driver.guests().forEach(this::tellAll);
        } catch (IOException | RuntimeException unreadable) {
            LOG.warn("cannot read all divergent branches on this node: {}", unreadable.toString());
        }
    }

    /** Those of one guest. */
    void tellAll(String guest) {
        try {
            driver.asides(guest).stream().filter(aside -> FoundBranch.isOne(aside.name())).forEach(aside -> tell(guest, aside));
        } catch (IOException | RuntimeException unreadable) {
            LOG.warn("cannot read the divergent branches of {} on this node: {}", guest, unreadable.toString());
        }
    }
}
