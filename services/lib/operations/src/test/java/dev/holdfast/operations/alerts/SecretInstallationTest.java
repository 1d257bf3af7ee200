package dev.holdfast.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where 'alerts set' puts the file. */
class SecretInstallationTest {

    private static final String ONE_HOST = "net: '127.98'";
    private static final String WEBHOOK = "webhook: {url: 'http://localhost/hook'}";

    @TempDir
    private Path data;

    @BeforeEach
    void threeFolders() throws IOException {
        for (String node : List.of("a", "b", "c")) {
            write(node + "/node.yaml", "");
        }
    }

    @Test
    void onOneHostEachNodeGetsIt() throws IOException {
        assertThat(install(ONE_HOST, WEBHOOK).text()).isEqualTo("Installed alerts.yaml on a, b, c.");
        assertThat(data.resolve("c/alerts.yaml")).hasContent(WEBHOOK);
    }

    @Test
    void aFolderThatWasCopiedToItsMachineDoesNotCount() throws IOException {
        write("b/run/hosts", "");

        SecretInstallation done = install("addresses: {a: 127.88.0.1, b: 127.88.0.2, c: 127.88.0.3}", WEBHOOK);

        assertThat(done.text()).startsWith("Installed alerts.yaml on b.").endsWith("run the same command on a, c.");
        assertThat(data.resolve("a/alerts.yaml")).doesNotExist();
    }

    @Test
    void aFileThatOneNodeLacksChangesNoNode() throws IOException {
        write("a/url", "http://localhost/hook");

        assertThatThrownBy(() -> install(ONE_HOST, "webhook: {urlFile: url}"))
                .isInstanceOf(Failure.class)
                .hasMessageStartingWith("on node b, the file that webhook.urlFile names does not exist");
        assertThat(data.resolve("a/alerts.yaml")).doesNotExist();
    }

    private SecretInstallation install(String reach, String receivers) throws IOException {
        Path cluster = write(
                "cluster.yaml",
                "name: clinic\nclusterId: AAAAAAAAAAAAAAAAAAAAAA\nnodes: [a, b, c]\nprofile: default\n" + reach);
        return SecretInstallation.of(
                write("new.yaml", receivers), ConfigFile.readCluster(cluster), new ClusterFolder(data));
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(data.resolve(name).getParent());
        return Files.writeString(data.resolve(name), text);
    }
}
