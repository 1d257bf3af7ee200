package dev.holdfast.storage.zfs;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A test of two nodes, each with a pool of its own: one owns a volume, the other receives it. */
public abstract class OwnerAndTarget {

    public Pools pools;
    public Store owner;
    public Store target;

    @BeforeEach
    void anOwnerAndATarget() throws IOException {
        pools = Pools.orSkip();
        owner = pools.open("a");
        target = pools.open("b");
        owner.driver.create(Store.GUEST);
    }

    @AfterEach
    void destroyPools() throws IOException {
        if (pools != null) {
            pools.close();
        }
    }

    public byte[] stream(Optional<StoredSnapshot> base, StoredSnapshot snapshot) throws IOException {
        return owner.stream(base.map(StoredSnapshot::id), snapshot.id());
    }

    /** As a person would who mounts it. */
    public void writeToTheReplica(String text) throws IOException {
        String replica = pools.dataset("b", "replica");
        Path mounted = Files.createDirectories(pools.mounts("b").resolve("by-hand"));
        Pools.zfs("set", "readonly=off", replica);
        Pools.zfs("set", "mountpoint=" + mounted, replica);
        if (Pools.zfs("get", "-H", "-o", "value", "mounted", replica).getFirst().equals("no")) {
            Pools.zfs("mount", replica);
        }
        Files.writeString(mounted.resolve("by-hand"), text);
        Pools.zfs("unmount", replica);
    }
}
