package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostFileTest {

    @TempDir
    private Path folder;

    @Test
    void withoutAFileNothingIsAllowed() throws IOException {
        assertThat(HostFile.read(folder.resolve("absent")))
                .isEqualTo(read("# later\n"))
                .isEqualTo(HostFile.NONE);
    }

    @Test
    void aFileFromWindowsIsRead() throws IOException {
        assertThat(read("\uFEFFUPS: rack@localhost\r\nPowerOff: upsmon -c fsd\r\nrun: apt-get -y upgrade\r\n"))
                .isEqualTo(new HostFile("rack@localhost", "upsmon -c fsd", null, List.of("apt-get -y upgrade"), null));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "reboot: yes|systemctl reboot",
                "poweroff: false|systemctl poweroff",
                "ups: -l|NAME@HOST",
                "reboto: x|reboto"
            })
    void aMistakeIsNamed(String text, String remedy) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("host.yaml", remedy);
    }

    private HostFile read(String text) throws IOException {
        return HostFile.read(Files.writeString(folder.resolve("host.yaml"), text));
    }
}
