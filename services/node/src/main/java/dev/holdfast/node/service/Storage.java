package dev.holdfast.node.service;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.recovery.facts.GuestVolumes;
import dev.holdfast.recovery.facts.StoredVolumes;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.zfs.ZfsDriver;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Opens the volumes of this node, once for all services in its process. */
@Singleton
final class Storage {

    /**
     * The schema of guests that came with the first release that can read complete copies. It is in force once every node
     * runs such a release: 'schemas register' asks them all.
     */
    private static final int COMPLETE_COPIES = 2;
    /** The same for disks as images. */
    private static final int IMAGES = 5;

    private final VolumeDriver driver;
    private final GuestVolumes volumes;

    /** @throws IOException if it cannot be opened: then this node must not beat, as it could neither run nor receive */
    Storage(NodeConfig config, NodeFolder folder, SchemaIds schemas) throws IOException {
        Optional<String> dataset = config.cluster().datasetOf(config.node());
        driver = dataset.isPresent()
                ? ZfsDriver.open(new ZfsDriver.Config(dataset.get(), folder.volumes(), config.node()))
                : DirectoryDriver.open(folder.volumes(), Steps.NONE, () -> copiesAreComplete(schemas))
                        .withImagesOnce(() -> isInForce(schemas, IMAGES));
        volumes = new StoredVolumes(driver, folder.volumes(), dataset);
    }

    /** Whether the other nodes can read more of a copy than the first release kept. */
    static boolean copiesAreComplete(SchemaIds schemas) {
        return isInForce(schemas, COMPLETE_COPIES);
    }

    private static boolean isInForce(SchemaIds schemas, int version) {
        return schemas.areKnown() && schemas.inForce(TopicCatalogue.GUEST_SPECS.subject()).version() >= version;
    }

    VolumeDriver driver() {
        return driver;
    }

    /** The same volumes, as recovery uses them. */
    GuestVolumes volumes() {
        return volumes;
    }

    Path live(String guest) {
        return driver.livePath(guest);
    }
}
