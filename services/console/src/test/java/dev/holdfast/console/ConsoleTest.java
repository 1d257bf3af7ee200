package dev.holdfast.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.console.http.Client;
import dev.holdfast.console.http.Endpoint;
import dev.holdfast.console.http.ServerCertificate;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.console.login.LoginMethod;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole console, of a cluster that is never reached. */
class ConsoleTest {

    private static final ClusterConfig OPEN = cluster("A".repeat(22));

    @TempDir
    Path root;

    private static ClusterConfig cluster(String id) {
        return new ClusterConfig(
                "clinic", id, new Net("127.99"), List.of("a", "b", "c"), "fast", Optional.empty(), Optional.empty());
    }

    /** Only the start gets the configuration, so no Kafka client is ever opened. */
    private Console start(ClusterConfig config, String listen) {
        Thread starting = Thread.currentThread();
        StateFolder state = new StateFolder(root.resolve("state"));
        Endpoint endpoint = Endpoint.of(listen, List.of("localhost"));
        return Console.ofCluster(
                () -> Optional.of(config)
                        .filter(_ -> Thread.currentThread() == starting)
                        .orElseThrow(() -> Failure.noAnswer("the cluster is off")),
                new ClusterFolder(root),
                new Console.Options(
                        endpoint,
                        endpoint.isLoopback()
                                ? Optional.empty()
                                : Optional.of(ServerCertificate.selfSigned(state, endpoint.names())),
                        state));
    }

    @Test
    void anOpenClusterIsServedAtItsSecretAddressAndTheSessionOutlivesARestart() {
        int port;
        Client browser;
        try (Console console = start(OPEN, "127.0.0.1:0")) {
            port = console.address().getPort();
            browser = new Client(port);
            assertThat(browser.get("/").status()).isEqualTo(303);
            browser.get("/?" + console.address().getRawQuery());
        }
        try (Console _ = start(OPEN, "127.0.0.1:" + port)) {
            assertThat(browser.get("/").status()).isEqualTo(200);
            assertThat(browser.get("/").body())
                    .contains("clinic", "administrate")
                    .doesNotContain("All is well");
        }
    }

    @Test
    void aSessionDoesNotLeadIntoANewClusterInTheSameFolder() {
        int port;
        Client browser;
        try (Console console = start(OPEN, "127.0.0.1:0")) {
            port = console.address().getPort();
            browser = new Client(port);
            browser.get("/?" + console.address().getRawQuery());
            assertThat(browser.get("/").status()).isEqualTo(200);
        }
        try (Console _ = start(cluster("B".repeat(22)), "127.0.0.1:" + port)) {
            assertThat(browser.get("/").status()).isEqualTo(303);
        }
    }

    @Test
    void onAnotherAddressAnOpenClusterHasAPasswordAndNoSecretAddress() {
        try (Console console = start(OPEN, "0.0.0.0:0")) {
            assertThat(console.wayIn()).isEqualTo(LoginMethod.PASSWORD);
            assertThat(console.address()).hasScheme("https").hasNoQuery();
            assertThat(console.passwordFile().orElseThrow()).isNotEmptyFile();
        }
    }

    @Test
    void aClusterWithAccessControlAsksForANameAndSaysThatItDoesNotAnswer() throws IOException {
        new ClusterFolder(root).secrets().create(OPEN.secured(true));
        try (Console console = start(OPEN.secured(true), "127.0.0.1:0")) {
            Client browser = new Client(console.address().getPort());
            String form = "name=nightshift&password=any&token="
                    + browser.get("/login").field("token");

            assertThat(console.address()).hasNoQuery();
            assertThat(browser.post("/login", form).body()).contains("The cluster does not answer");
        }
    }

    @Test
    void aFolderWithoutAnyCredentialsIsRefusedAtTheStart() {
        assertThatThrownBy(() -> start(OPEN.secured(true), "127.0.0.1:0")).hasMessageContaining("requires a login");
    }

    @Test
    void theWayInDoesNotLeadIntoAClusterThatWasClosedOrReplacedSince() {
        assertThatThrownBy(() -> Console.requireSame(OPEN, OPEN.secured(true))).hasMessageContaining("access control");
        assertThatThrownBy(() -> Console.requireSame(OPEN, cluster("B".repeat(22))))
                .hasMessageContaining("another cluster");
    }
}
