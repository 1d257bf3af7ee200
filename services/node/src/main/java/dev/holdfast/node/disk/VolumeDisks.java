package dev.holdfast.node.disk;

import dev.holdfast.storage.zfs.command.ZfsCommand;
import dev.holdfast.storage.zfs.pool.PoolDevices;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Which disks hold the volumes. Looked up in a thread of its own, since the lookup may hang with them. */
final class VolumeDisks implements AutoCloseable {

    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(15);

    private final Thread thread;
    private volatile List<DeviceActivity> known = List.of();

    private VolumeDisks(Supplier<List<DeviceActivity>> lookup) {
        thread = Thread.ofPlatform().daemon().name("volume-disks").start(() -> run(lookup));
    }

    static VolumeDisks under(Path folder) {
        return new VolumeDisks(() -> DeviceActivity.under(folder).stream().toList());
    }

    static VolumeDisks ofPool(String dataset) {
        PoolDevices pool = new PoolDevices(new ZfsCommand(ANSWERS_WITHIN), dataset);
        return new VolumeDisks(() -> pool.online().stream().flatMap(device -> DeviceActivity.of(device).stream()).toList());
    }

    List<DeviceActivity> known() {
        return known;
    }

    private void run(Supplier<List<DeviceActivity>> lookup) {
        try {
            while (true) {
                known = lookup.get();
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
