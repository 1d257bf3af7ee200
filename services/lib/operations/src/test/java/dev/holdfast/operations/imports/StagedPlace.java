package dev.holdfast.operations.imports;

import dev.holdfast.storage.staging.StagedVolume;
import java.nio.file.Path;

/** Where a node with plain directories keeps what was brought for a guest, once it is whole. */
final class StagedPlace {

    private StagedPlace() {}

    static Path of(TargetNode node, String guest) {
        return StagedVolume.place(node.volumes()).resolve(guest);
    }
}
