package dev.holdfast.node.init;

import java.nio.file.Path;

/** Init was asked to write where something already is. Nothing was changed. */
public final class ExistingData extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    ExistingData(Path folder) {
        super(folder + " already holds data: init never overwrites it. Start that cluster, "
                + "choose another folder, or remove this one");
    }
}
