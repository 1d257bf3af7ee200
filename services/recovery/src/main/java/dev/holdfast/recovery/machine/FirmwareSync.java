package dev.holdfast.recovery.machine;

import dev.holdfast.host.file.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings each change of a machine's UEFI variables and TPM to the disk: neither QEMU nor swtpm syncs them. It looks, because
 * inotify on their folder would also tell of each write to a disk.
 */
public final class FirmwareSync implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FirmwareSync.class);
    private static final Duration EVERY = Duration.ofMillis(100);

    private final List<Path> files;
    private final Map<Path, Object> stamps = new HashMap<>();
    private final Set<Path> justChanged = new HashSet<>();
    private volatile boolean isClosed;
    private String lastFailure = "";

    FirmwareSync(List<Path> files) {
        this.files = files;
    }

    /** Syncs them in a thread of its own, and once more after it is closed. */
    public static FirmwareSync begin(String guest, List<Path> files) {
        FirmwareSync sync = new FirmwareSync(files);
        if (!files.isEmpty()) {
            Thread.ofPlatform().name("firmware-" + guest).daemon().start(sync::run);
        }
        return sync;
    }

    private void run() {
        while (!isClosed) {
            syncChanged();
            LockSupport.parkNanos(EVERY.toNanos());
        }
        syncChanged();
    }

    /** Returns the files that it has synced. */
    List<Path> syncChanged() {
        List<Path> synced = new ArrayList<>();
        for (Path file : files) {
            try {
                if (isDue(file)) {
                    Durable.sync(file);
                    Durable.sync(file.getParent());
                    synced.add(file);
                }
            } catch (NoSuchFileException notYet) {
                stamps.remove(file);
            } catch (IOException failed) {
                stamps.remove(file);
                if (!failed.toString().equals(lastFailure)) {
                    lastFailure = failed.toString();
                    LOG.warn("Cannot sync {}: {}", file, lastFailure);
                }
            }
        }
        return synced;
    }

    /** Each change is synced twice: a second write within a tick of the kernel's clock leaves the time as it is. */
    private boolean isDue(Path file) throws IOException {
        Map<String, Object> stamp =
                Files.readAttributes(file, "unix:ino,ctime,isRegularFile", LinkOption.NOFOLLOW_LINKS);
        if (stamp.get("isRegularFile").equals(false)) {
            return false;
        }
        if (stamp.equals(stamps.put(file, stamp))) {
            return justChanged.remove(file);
        }
        justChanged.add(file);
        return true;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
