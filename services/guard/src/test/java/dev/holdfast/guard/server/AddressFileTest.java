package dev.holdfast.guard.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.network.GuestAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressFileTest {

    @TempDir
    Path run;

    @Test
    void theNextGuardReadsWhatThisOneWroteAndNotTheLineItDiedIn() throws IOException {
        List<GuestAddress> addresses =
                List.of(new GuestAddress("eth1", "10.77.0.50", 24), new GuestAddress("bond0.7", "10.1.2.3", 32));
        AddressFile file = new AddressFile(run);
        assertThat(file.read()).isEmpty();

        file.write(addresses);
        for (String cutOff : List.of("10.77.0.5", "10.77.0.51 24", "10.77.0.51 24 ", "")) {
            Files.writeString(run.resolve("guard.addresses"), cutOff + "\n", StandardOpenOption.APPEND);
        }

        assertThat(new AddressFile(run).read()).isEqualTo(addresses);
    }
}
