package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.yammer.metrics.core.Histogram;
import com.yammer.metrics.core.Metric;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.network.metrics.RequestMetrics;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.junit.jupiter.api.Test;

/** Notices a release of Kafka that names its histograms otherwise. */
class RequestHistogramsTest {

    @Test
    void kafkaUsesTheHistogramsThatWereRegisteredAndMakesNoOthers() {
        RequestHistograms.register();
        Set<Metric> ours = histograms();

        List<RequestMetrics> kafkas = List.of(new RequestMetrics("Fetch"), new RequestMetrics("Produce"));

        assertThat(ours)
                .contains(kafkas.getFirst().totalTimeHist, kafkas.getLast().totalTimeHist)
                .isEqualTo(histograms());
    }

    private static Set<Metric> histograms() {
        return KafkaYammerMetrics.defaultRegistry().allMetrics().values().stream()
                .filter(Histogram.class::isInstance)
                .collect(Collectors.toSet());
    }
}
