package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinksProcessTest {

    @Test
    void anAddressThatIsTakenIsNamed(@TempDir Path data) throws IOException {
        LocalCluster cluster = LocalCluster.create(data, Blueprint.of(3, "fast"));
        String relay = cluster.config().addressOf("b", "a");
        LinksProcess links = new LinksProcess(cluster.folder());

        try (ServerSocket _ = new ServerSocket(Ports.BROKER, 1, InetAddress.getByName(relay))) {
            assertThatThrownBy(links::start).hasMessageContainingAll("cannot listen on", relay);
        } finally {
            links.stop();
        }
    }
}
