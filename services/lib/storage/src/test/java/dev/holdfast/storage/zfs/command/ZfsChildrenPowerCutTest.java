package dev.holdfast.storage.zfs.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.zfs.Pools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * The same cuts with a volume of three datasets. Without {@code -Dholdfast.long=true} only those where the last of them
 * differs from the others; what a volume of one dataset has as well is cut there.
 */
class ZfsChildrenPowerCutTest extends ZfsPowerCutTest {

    private boolean everyCut = LONG;

    @Override
    boolean isCutBefore(List<String> command) {
        return everyCut || command.getLast().contains("/data/log");
    }

    @Override
    void furnish(String live, Path files) throws IOException {
        for (String child : new String[] {"data", "data/log"}) {
            Pools.zfs("create", live + "/" + child);
            Files.write(files.resolve(child).resolve("file"), new byte[30_000]);
        }
    }

    @Test
    void whatArrivedInPartIsTakenBackWhereverThatIsCut() throws Exception {
        everyCut = true;
        anOwner();
        // Not zeros: newer pools compress by default.
        byte[] more = new byte[50_000];
        new Random(1).nextBytes(more);
        Files.write(owner.live().resolve("data/log/more"), more);
        StoredSnapshot second = owner.snapshot(1, 2);
        byte[] increment = owner.stream(Optional.of(first.id()), second.id());
        byte[] butTheLast = Arrays.copyOf(increment, increment.length - 30_000);
        Given aTargetThatGotTwoOfThree = () -> {
            String node = aTarget();
            assertThat(pools.open(node).receive(butTheLast)).isInstanceOf(ReceiveOutcome.Failed.class);
            return node;
        };

        cutOnTheWay(aTargetThatGotTwoOfThree, store -> store.receiveWhole(increment), (again, cut) -> {
            assertThat(again.receiveWhole(increment).id()).as(cut).isEqualTo(second.id());
            assertThat(again.driver.asides(Store.GUEST)).as(cut + ": nobody has changed anything").isEmpty();
        });
    }
}
