package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.SecondFactors;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Voters of release 0.3 take orders by a password alone, so no second factor begins beside them. */
@Tag("release")
class SecondFactorUpgradeIT {

    @Test
    void olderVotersGetNeitherAFactorNorTheSwitchAndStillTakeOrders() throws Exception {
        FirstRelease old = FirstRelease.third();
        Path folder = Path.of("target", "e2e", "factor-upgrade-" + System.nanoTime());
        Path data = Files.createDirectories(folder.toAbsolutePath()).resolve("data");
        SharedMachines.end();
        old.holdfast(ExitCode.OK, data, "up", "--secure", "--profile", "default", "--timeout", "5m");
        try (TestCluster cluster = TestCluster.onData(data, "none")) {
            cluster.keepFromOthers();
            cluster.holdfast(ExitCode.OK, "security", "user", "add", "oncall", "--role", "administrate");

            assertThat(List.of(
                            cluster.holdfast(ExitCode.FAILED, "security", "user", "factor", "oncall"),
                            cluster.holdfast(ExitCode.FAILED, "security", "factor", "required", "--force")))
                    .allMatch(said -> said.contains("a runs a release without second factors"));

            assertThat(AccessLog.inForce(cluster.access()).factors()).isEqualTo(SecondFactors.NONE);
            ClusterSecrets secrets = new ClusterFolder(data).secrets();
            Credentials person =
                    new Credentials.NameAndPassword("oncall", secrets.passwordOf("oncall"), secrets.authority());
            try (ClusterAccess access = ClusterAccess.as(cluster.machines().config(), person)) {
                Operator operator = new Operator(access, "oncall", "", Duration.ofSeconds(60));
                assertThat(operator.ask(new OperatorCommand.BeginMaintenance("c"))
                                .accepted())
                        .isTrue();
            }
        }
    }
}
