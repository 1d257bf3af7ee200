package dev.holdfast.console.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class PiecesTest {

    @Test
    void piecesAreReadInOrderAndWhatIsReadMakesRoom() throws IOException {
        Pieces pieces = new Pieces(() -> true);
        for (byte round = 0; round < 3; round++) {
            pieces.add(new byte[Pieces.MOST_BYTES - 1]);
            pieces.add(new byte[] {round});

            assertThat(pieces.readNBytes(Pieces.MOST_BYTES)).endsWith(round);
        }
    }

    @Test
    void aBrowserThatSendsTooFarAheadLosesItsUpload() {
        Pieces pieces = new Pieces(() -> true);
        pieces.add(new byte[Pieces.MOST_BYTES]);
        pieces.add(new byte[1]);

        assertThatThrownBy(pieces::read).hasMessage("the upload was cut");
    }

    @Test
    void theEndOfItsSessionCutsIt() {
        Pieces pieces = new Pieces(() -> false);
        pieces.add(new byte[1]);

        assertThatThrownBy(pieces::read).hasMessage("the upload was cut");
    }
}
