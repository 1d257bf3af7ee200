package dev.holdfast.storage.zfs.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolRedundancyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ..sda                                             | false
            ..raidz1-0 ....sda ....sdb ....sdc                | true
            ..mirror-0 ....sda ....sdb ..sdc                  | false
            ..mirror-0 ....sda ....sdb logs ..sdc cache ..sdd | true
            ..mirror-0 ....sda ....sdb special ..sdc          | false
            """)
    void eachDiskThatHoldsDataNeedsAnother(String devices, boolean isRedundant) {
        List<String> lines =
                new ArrayList<>(List.of("  pool: tank", " state: ONLINE", "config:", "\ttank  ONLINE  0 0 0"));
        for (String device : devices.split(" ")) {
            lines.add("\t" + device.replace('.', ' ') + (device.startsWith(".") ? "  ONLINE  0 0 0" : "\t"));
        }

        assertThat(PoolReport.parse(lines, ZoneOffset.UTC).isRedundant()).isEqualTo(isRedundant);
    }
}
