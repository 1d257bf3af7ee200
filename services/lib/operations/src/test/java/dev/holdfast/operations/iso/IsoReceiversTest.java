package dev.holdfast.operations.iso;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.view.Failure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsoReceiversTest {

    private static final byte[] IMAGE = new byte[200_000];

    private final ByteArrayOutputStream atA = new ByteArrayOutputStream();

    @Test
    void aNodeThatRefusesOrFailsIsLeftOutAndTheOthersGetEverything() throws IOException {
        new Random(1).nextBytes(IMAGE);
        OutputStream broken = OutputStream.nullOutputStream();
        broken.close();
        List<Long> progress = new ArrayList<>();
        try (IsoReceivers nodes = new IsoReceivers()) {
            nodes.add("cut", () -> node(broken, ""));
            nodes.add("a", () -> node(atA, ""));
            nodes.add("full", () -> node(OutputStream.nullOutputStream(), "no room"));
            nodes.add("off", () -> {
                throw Failure.failed("refused: off is fenced");
            });

            nodes.send(new ByteArrayInputStream(IMAGE), IMAGE.length, progress::add);

            assertThat(nodes.confirmed()).containsExactly("a");
            assertThat(nodes.failures())
                    .containsEntry("full", "no room")
                    .containsEntry("off", "off is fenced")
                    .containsKey("cut");
        }
        assertThat(atA.toByteArray()).isEqualTo(IMAGE);
        assertThat(progress).startsWith(0L).endsWith(200_000L).isSorted();
    }

    @Test
    void contentThatEndsEarlyIsNeverFilledUp() {
        try (IsoReceivers nodes = new IsoReceivers()) {
            nodes.add("a", () -> node(atA, ""));

            assertThatThrownBy(() -> nodes.send(new ByteArrayInputStream(IMAGE), IMAGE.length + 1, _ -> {}))
                    .isInstanceOf(EOFException.class);
        }
        assertThat(atA.size()).isLessThanOrEqualTo(IMAGE.length);
    }

    @ParameterizedTest
    @CsvSource({
        "debian-13.1.0-amd64-netinst.iso, debian-13.1.0-amd64-netinst.iso",
        "Win 11 (1).ISO, Win_11_1.ISO",
        "../../Büro.iso, B_ro.iso"
    })
    void aFileAsPeopleSaveItGetsANameThatNodesTake(String file, String name) {
        assertThat(IsoTransfers.nameOf(file)).isEqualTo(name);
        assertThat(IsoImage.mistake(name, 1)).isEmpty();
    }

    private static Duplex node(OutputStream received, String failure) {
        byte[] answer = ByteBuffer.allocate(2 + failure.length())
                .putShort((short) failure.length())
                .put(failure.getBytes(StandardCharsets.US_ASCII))
                .array();
        return new Duplex(new ByteArrayInputStream(answer), received, received);
    }
}
