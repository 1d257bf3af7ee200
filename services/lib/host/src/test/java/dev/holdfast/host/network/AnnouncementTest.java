package dev.holdfast.host.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class AnnouncementTest {

    private static final HexFormat HEX = HexFormat.of();

    @Test
    void everybodyIsToldByTheAddressAboutItself() {
        byte[] frame = Announcement.frame(HEX.parseHex("0200000000aa"), new byte[] {10, 77, 0, 50});

        assertThat(HEX.formatHex(frame)).isEqualTo(
                "ffffffffffff" + "0200000000aa" + "0806"
                        + "0001" + "0800" + "06" + "04" + "0001"
                        + "0200000000aa" + "0a4d0032"
                        + "000000000000" + "0a4d0032"
                        + "00".repeat(18));
    }
}
