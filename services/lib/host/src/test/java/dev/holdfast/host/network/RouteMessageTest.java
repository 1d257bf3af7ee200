package dev.holdfast.host.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.host.process.KernelSocket;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouteMessageTest {

    private static final byte[] BODY = {2, 24, 0, 0, 7, 0, 0, 0};

    @Test
    void whatIsEncodedIsDecodedAgainWithAttributesOfAnyLength() throws Exception {
        Map<Integer, byte[]> attributes = new LinkedHashMap<>();
        attributes.put(2, new byte[] {10, 77, 0, 50});
        attributes.put(3, new byte[] {'e', 't', 'h', '1', 0});
        attributes.put(6, new byte[16]);
        byte[] one = new RouteMessage(RouteMessage.NEW_ADDRESS, RouteMessage.ACKNOWLEDGE, BODY, attributes).encoded();
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.write(one);
        both.write(one);

        assertThat(RouteMessage.decode(both.toByteArray())).hasSize(2).allSatisfy(message -> {
            assertThat(message.type()).isEqualTo(RouteMessage.NEW_ADDRESS);
            assertThat(message.flags()).isEqualTo(RouteMessage.ACKNOWLEDGE | RouteMessage.REQUEST);
            assertThat(message.body()).isEqualTo(BODY);
            assertThat(message.attributes().keySet()).containsExactlyInAnyOrder(2, 3, 6);
            assertThat(message.attributes().get(3)).isEqualTo(attributes.get(3));
        });
    }

    @Test
    void aMessageThatIsCutOffIsRefused() {
        byte[] whole = new RouteMessage(RouteMessage.NEW_ADDRESS, 0, BODY, Map.of(6, new byte[16])).encoded();
        byte[] cut = new byte[whole.length - 1];
        System.arraycopy(whole, 0, cut, 0, cut.length);

        assertThatThrownBy(() -> RouteMessage.decode(cut)).isInstanceOf(KernelSocket.Refused.class);
        assertThatThrownBy(() -> RouteMessage.decode(new byte[16])).isInstanceOf(KernelSocket.Refused.class);
    }
}
