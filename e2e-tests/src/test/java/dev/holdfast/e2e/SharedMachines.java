package dev.holdfast.e2e;

import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import java.nio.file.Path;

/**
 * The nodes on this host that test classes use one after the other: until one asks for another blueprint, or left them in
 * doubt. Starting three nodes and copying a database for each class would take longer than many of the tests.
 */
final class SharedMachines {

    private static Blueprint blueprint;
    private static LocalMachines machines;
    private static boolean areOfAnOlderRelease;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(SharedMachines::end, "end-of-shared-machines"));
    }

    private SharedMachines() {}

    /**
     * The nodes that are there if they are as wanted, else new ones, which are off.
     *
     * @param folder for the data of new ones
     */
    static synchronized LocalMachines like(Blueprint wanted, Path folder) {
        if (machines == null || !wanted.equals(blueprint)) {
            end();
            LocalCluster created = LocalCluster.create(folder.resolve("data"), wanted);
            created.nodes().forEach(node -> ConfigFile.ignoreDiskShare(node.folder().nodeYaml()));
            machines = new LocalMachines(created.folder().root(), folder.resolve("evidence"));
            blueprint = wanted;
            areOfAnOlderRelease = false;
        }
        return machines;
    }

    /** New ones, which are off, on data of an older release: of a cluster of three nodes with profile fast. */
    static synchronized LocalMachines on(Path data, Path evidence) {
        end();
        machines = new LocalMachines(data, evidence);
        blueprint = Blueprint.of(3, "fast");
        areOfAnOlderRelease = true;
        return machines;
    }

    /** Then one class more may use them: what others look for on the log was all written by this release. */
    static synchronized boolean areOfAnOlderRelease() {
        return areOfAnOlderRelease;
    }

    /** Nothing of them is left. Whoever starts a cluster of another kind wants the processors for that one. */
    static synchronized void end() {
        if (machines != null) {
            machines.close();
            machines = null;
        }
    }
}
