package dev.holdfast.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.operations.doctor.ReachChecks;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReachChecksTest {

    @Test
    void aSilentNodeOfASecureClusterMayHaveAWrongClockOrAnExpiredCertificate(@TempDir Path data) {
        ClusterConfig config = LocalCluster.create(data, Blueprint.of(3, "fast")).config();

        assertThat(advice(config.secured(true))).contains("clock", "certificates");
        assertThat(advice(config)).doesNotContain("certificates");
    }

    private static String advice(ClusterConfig config) {
        return new ReachChecks(config).ports("b", config.addressOf("b"), Ports.ALL, Ports.ALL).advice();
    }
}
