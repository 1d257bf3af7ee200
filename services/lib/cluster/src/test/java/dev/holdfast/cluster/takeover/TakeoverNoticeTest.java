package dev.holdfast.cluster.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.TestSecrets;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.messaging.security.AccessList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which notices node a obeys, in a cluster of the voters a, b and c, and the node d. */
class TakeoverNoticeTest {

    private static final ClusterConfig SECURE = TestSecrets.CONFIG;
    private static final Instant NOW = Instant.parse("2027-03-09T02:20:00Z");

    @TempDir
    private Path root;

    private TestSecrets secrets;

    @BeforeEach
    void equipNodes() throws IOException {
        secrets = TestSecrets.create(root);
        Map<String, String> keys = new HashMap<>();
        for (String node : SECURE.nodes()) {
            Files.createDirectories(folder(node).machine());
            Files.move(secrets.machine(node).folder(), folder(node).secrets().folder());
            keys.put(node, secrets.keyOf(node).strip());
        }
        ClusterSettings settings = new ClusterSettings(
                1,
                SECURE.clusterId(),
                "topic",
                SECURE.voters(),
                SECURE.nonVoters(),
                Timing.FAST,
                ClusterSettings.COLD_START_WAIT,
                ClusterSettings.SUSPECT_ROUNDS,
                keys,
                "test",
                "test");
        new SavedState(NOW, ClusterState.EMPTY.withSettings(settings), Map.of()).write(SavedState.fileOf(folder("a")));
    }

    private NodeFolder folder(String node) {
        return new NodeFolder(root.resolve("node-" + node));
    }

    private TakeoverNotice noticeBy(String node) throws IOException {
        return TakeoverNotice.by(new NodeConfig(SECURE, node), folder(node), NOW);
    }

    private Optional<String> refusal(String text) throws IOException {
        return TakeoverNotice.parse(text).orElseThrow().refusal(new NodeConfig(SECURE, "a"), folder("a"));
    }

    @Test
    void onlyTheSignedWordsOfAVoterHold() throws IOException {
        String text = noticeBy("c").text();

        assertThat(refusal(text)).isEmpty();
        assertThat(refusal(text.replace("node=c", "node=b"))).isPresent();
        assertThat(refusal(text.replace("02:20", "02:21"))).isPresent();
        assertThat(refusal(text.replaceFirst("signature=.*", "signature="))).isPresent();
        assertThat(refusal(noticeBy("d").text())).contains("it is not by a voter");
    }

    @Test
    void aRevokedHostIsIgnored() throws IOException {
        AccessList revoked = AccessList.NONE.withShutOut("c", secrets.keyOf("c").strip());
        Files.writeString(AccessList.beside(folder("a").secrets().authority()), revoked.json());

        assertThat(refusal(noticeBy("c").text())).contains("the host of c is revoked");
    }

    @Test
    void anOpenClusterNeedsNoSignature() throws IOException {
        ClusterConfig open = SECURE.secured(false);
        TakeoverNotice notice = TakeoverNotice.by(new NodeConfig(open, "c"), folder("c"), NOW);

        assertThat(notice.signature()).isEmpty();
        assertThat(notice.refusal(new NodeConfig(open, "a"), folder("a"))).isEmpty();
    }

    @Test
    void aPreparedNoticeBindsItsNodeButIsNotServed() throws IOException {
        Files.createDirectories(folder("c").takeover());

        noticeBy("c").prepare(folder("c"));

        assertThat(TakeoverNotice.known(folder("c"), SECURE.clusterId())).contains(noticeBy("c"));
        assertThat(TakeoverNotice.stored(folder("c"), SECURE.clusterId())).isEmpty();
    }

    @Test
    void aPathIsNoIdOfACluster() throws IOException {
        noticeBy("c").store(folder("a"));

        assertThat(TakeoverNotice.stored(folder("a"), "../state")).isEmpty();
    }

    @Test
    void theSavedStateIsPrivateAndADamagedOneIsNamed() throws IOException {
        Path file = SavedState.fileOf(folder("a"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        Files.writeString(file, "entity cluster AAAA\n");

        assertThatThrownBy(() -> SavedState.read(file)).hasMessageContaining(file + " is damaged");
    }
}
