package dev.holdfast.operations.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.staging.StagedVolume.Stage;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import that is cut, repeated, or has no room. */
class DeliveryTest {

    private final List<String> brought = new ArrayList<>();

    @TempDir
    private Path folder;

    private TargetNode node;

    @BeforeEach
    void makeNode() {
        node = new TargetNode("a", folder.resolve("volumes"), Optional.empty());
    }

    /** Text that is brought; fails in its middle if it has none. */
    private record Text(String target, String text, long bytes, List<String> brought) implements Part {

        @Override
        public String identity() {
            return "of " + target + " " + text;
        }

        @Override
        public void bring(Path to, LongConsumer done) {
            brought.add(target);
            try {
                Files.writeString(to, text == null ? "half" : text);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
            if (text == null) {
                throw Failure.failed("cut");
            }
        }
    }

    private Text part(String target, String text) {
        return new Text(target, text, 10, brought);
    }

    private boolean run(boolean anew, Part... parts) {
        return delivery(parts).run(anew, () -> { });
    }

    private Delivery delivery(Part... parts) {
        return new Delivery(node, "shop", List.of(parts), _ -> { });
    }

    @Test
    void whatWasCutGoesOnWithThePartThatItWasAt() throws IOException {
        assertThatThrownBy(() -> run(false, part("system.raw", "one"), part("data.raw", null))).hasMessage("cut");
        assertThat(node.staged("shop").stage()).isEqualTo(Stage.PARTIAL);

        assertThat(run(false, part("system.raw", "one"), part("data.raw", "two"))).isTrue();

        assertThat(brought).containsExactly("system.raw", "data.raw", "data.raw");
        assertThat(node.staged("shop").stage()).isEqualTo(Stage.WHOLE);
        Path whole = StagedPlace.of(node, "shop");
        assertThat(whole.resolve("data.raw")).hasContent("two");
        assertThat(whole).isDirectoryNotContaining(each -> each.toString().contains("being-written"));
    }

    @Test
    void aPartOfAnotherSourceIsNotTakenForThisOne() {
        assertThatThrownBy(() -> run(false, part("system.raw", "one"), part("data.raw", null))).hasMessage("cut");

        run(false, part("system.raw", "other"), part("data.raw", "two"));

        assertThat(StagedPlace.of(node, "shop").resolve("system.raw")).hasContent("other");
    }

    @Test
    void dataThatWaitsIsNotReplacedWithoutAWord() {
        run(false, part("system.raw", "one"));

        assertThat(run(false, part("system.raw", "one"))).as("the same again").isFalse();
        assertThatThrownBy(() -> run(false, part("system.raw", "other")))
                .isInstanceOf(Failure.class).hasMessageContaining("--anew");
        assertThat(run(true, part("system.raw", "other"))).isTrue();
        assertThat(StagedPlace.of(node, "shop").resolve("system.raw")).hasContent("other");
    }

    /** A guest of that name may run with quite other data: an import that is done again must not take it for its own. */
    @Test
    void itIsKnownFromWhereTheDataOfAGuestCameAfterItsFirstStartToo() throws IOException {
        run(false, part("system.raw", "one"));
        FileTree.delete(StagedPlace.of(node, "shop"));

        assertThat(delivery(part("system.raw", "one")).isKnown()).isTrue();
        assertThat(delivery(part("system.raw", "other")).isKnown()).isFalse();
        assertThat(new Delivery(node, "web", List.of(part("system.raw", "one")), null).isKnown()).isFalse();
    }

    /** Once it is the guest's live volume, other accounts can pass to it. */
    @Test
    void whatIsBroughtIsClosedToOtherAccounts() throws IOException {
        run(false, part("system.raw", "one"));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(StagedPlace.of(node, "shop")))).isEqualTo("rwx------");
    }

    @Test
    void withoutRoomNothingIsBegun() {
        assertThatThrownBy(() -> run(false, new Text("system.raw", "one", Long.MAX_VALUE / 2, brought)))
                .isInstanceOf(Failure.class).hasMessageContaining("are free in");
        assertThat(brought).isEmpty();
    }
}
