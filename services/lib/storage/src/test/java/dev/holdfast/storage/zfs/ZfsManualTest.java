package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.Supersession;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.zfs.command.ZfsCapabilities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the ZFS commands of the pages on encryption and on leaving, with a pool for each of two hosts. */
@Tag("long")
class ZfsManualTest {

    private static final Path ENCRYPTION = Path.of("../../../docs/encryption.md");
    private static final Path LEAVING = Path.of("../../../docs/leaving.md");
    private static final Pattern BLOCK = Pattern.compile("```\\w*\\n(.*?)```", Pattern.DOTALL);

    @TempDir
    private Path folder;

    private Pools pools;
    private Store owner;
    private Store target;
    private StoredSnapshot first;

    @BeforeEach
    void twoHostsWithOneKeyAndAReplica() throws IOException {
        pools = Pools.orSkip();
        ZfsCapabilities capabilities = ZfsCapabilities.detect(Pools.COMMANDS);
        assumeTrue(capabilities.encryption() && capabilities.rawSend(), "this ZFS cannot encrypt");
        run("a", block(ENCRYPTION, "head -c 32"));
        run("a", block(ENCRYPTION, "zfs create"));
        run("b", block(ENCRYPTION, "zfs create"));
        owner = open("a");
        target = open("b");
        owner.driver.create(Store.GUEST);
        Files.writeString(owner.live().resolve("rows"), "one");
        first = owner.snapshot(1, 1);
        target.receiveWhole(owner.stream(Optional.empty(), first.id()));
    }

    @AfterEach
    void destroyPools() throws IOException {
        if (pools != null) {
            pools.close();
        }
    }

    @Test
    void aGuestFailsOverAndReturnsThoughEachHostHasRebooted() throws IOException {
        target = reboot("b");
        run("b", block(ENCRYPTION, "zfs load-key -n"));
        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(target.live().resolve("rows")).hasContent("one");
        Files.writeString(target.live().resolve("rows"), "two");
        StoredSnapshot second = target.snapshot(2, 1);

        owner = reboot("a");
        owner.supersession(Steps.NONE).run(new Supersession.Command(Store.GUEST, 2, Store.LIFE, first.id()));
        owner.receiveWhole(target.stream(Optional.of(first.id()), second.id()));
        owner = reboot("a");

        assertThat(owner.promote(3)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(reboot("a").live().resolve("rows")).hasContent("two");
    }

    @Test
    void aVolumeAndAReplicaAreReadWithoutANodeAndThenRemoved() throws IOException {
        String loadKey = block(LEAVING, "zfs load-key");
        importAgain("a");
        run("a", loadKey.replace("DATASET", "tank/holdfast/erp/live"));
        run("a", block(LEAVING, "zfs mount"));
        assertThat(owner.live().resolve("rows")).hasContent("one");

        importAgain("b");
        run("b", loadKey.replace("DATASET", "tank/holdfast/erp/replica"));
        run("b", block(LEAVING, "zfs clone").replace("SNAPSHOT", "hf-1-1"));
        assertThat(folder.resolve("copy/rows")).hasContent("one");

        for (String host : List.of("a", "b")) {
            run(host, block(LEAVING, "zfs release"));
            assertThat(Pools.zfs("list", "-H", "-r", "-o", "name", pools.pool(host)))
                    .containsExactly(pools.pool(host), pools.pool(host) + "/secure");
        }
    }

    private Store reboot(String host) throws IOException {
        importAgain(host);
        run(host, block(ENCRYPTION, "ExecStartPre=").replace("[Service]\nExecStartPre=", ""));
        return open(host);
    }

    /** As after a boot, no key is loaded and no volume is mounted. */
    private void importAgain(String host) throws IOException {
        String files = pools.mounts(host).getParent().getParent().toString();
        Pools.onceFree(List.of("zpool", "export", pools.pool(host)));
        Pools.COMMANDS.run(List.of("zpool", "import", "-N", "-d", files, pools.pool(host)));
    }

    private Store open(String host) throws IOException {
        ZfsDriver.Config config = new ZfsDriver.Config(pools.pool(host) + "/secure/holdfast", pools.mounts(host), host);
        return Store.of(folder.resolve(host), ZfsDriver.open(config, Pools.COMMANDS, Steps.NONE));
    }

    private void run(String host, String commands) throws IOException {
        String local = commands.replace("tank/holdfast", "tank/secure/holdfast")
                .replace("/erp/", "/" + Store.GUEST + "/")
                .replace("tank/", pools.pool(host) + "/")
                .replace("/etc/holdfast", folder.resolve("keys").toString())
                .replace("/mnt/erp", folder.resolve("clone").toString())
                .replace("/srv/erp", folder.resolve("copy").toString());
        Pools.COMMANDS.run(List.of("bash", "-e", "-o", "pipefail", "-c", local));
    }

    private static String block(Path page, String words) throws IOException {
        List<String> found = BLOCK.matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(words))
                .toList();
        assertThat(found).as("blocks of %s with '%s'", page, words).hasSize(1);
        return found.getFirst();
    }
}
