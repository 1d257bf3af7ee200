package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docker-compose.yml starts for people to look at. A Kafka UI and Grafana are in no package: they have to be pulled. */
@Tag("release")
@NeedsDocker
class ComposeFullIT {

    @Test
    void theFullProfileShowsTheClusterInAKafkaUiAndInGrafana() {
        List<String> missing = Compose.missing(Compose.images("full"));
        assumeTrue(missing.isEmpty(), () -> "profile full is skipped: there is no image " + String.join(", ", missing)
                + "; docker-compose --profile full pull");
        assertThat(Compose.compose("--profile", "full", "up", "-d", "--build").code()).isZero();

        Compose.await("the UI sees the brokers", () -> Compose.answer("127.0.0.1:8080", "/api/clusters").contains("\"online\""));
        Compose.await("Grafana has the dashboard",
                () -> Compose.answer("127.0.0.1:3000", "/api/dashboards/uid/holdfast").contains("\"Holdfast\""));
        Compose.await("Prometheus has all services", () -> Compose.answer("127.0.0.1:9090", "/api/v1/query?query=sum(up)").contains("\"12\""));
    }

    @AfterEach
    void nothingIsLeft() {
        Compose.compose("--profile", "full", "down", "-v", "--remove-orphans");
    }
}
