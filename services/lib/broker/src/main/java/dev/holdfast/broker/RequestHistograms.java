package dev.holdfast.broker;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.network.metrics.RequestMetrics;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;

/**
 * Makes Kafka's histograms of the requests of an idle cluster cheap. Kafka cannot switch them off, and weighs their samples by age,
 * which takes 9 % of the leading broker's CPU time. It uses a histogram that is registered already, so plain ones are registered
 * first. Their counts and means are as ever; their percentiles cover the life of the process instead of the last five minutes.
 */
final class RequestHistograms {

    /** Only the frequent ones: a plain histogram takes its 8 kB at once. */
    private static final List<String> REQUESTS = List.of(
            ApiKeys.FETCH.name,
            RequestMetrics.CONSUMER_FETCH_METRIC_NAME,
            RequestMetrics.FOLLOW_FETCH_METRIC_NAME,
            ApiKeys.PRODUCE.name,
            ApiKeys.BROKER_HEARTBEAT.name,
            ApiKeys.STREAMS_GROUP_HEARTBEAT.name,
            ApiKeys.METADATA.name,
            ApiKeys.LIST_OFFSETS.name,
            ApiKeys.ADD_PARTITIONS_TO_TXN.name,
            ApiKeys.TXN_OFFSET_COMMIT.name,
            ApiKeys.END_TXN.name,
            ApiKeys.WRITE_TXN_MARKERS.name);

    private static final List<String> HISTOGRAMS = List.of(
            "RequestQueueTimeMs",
            "LocalTimeMs",
            "RemoteTimeMs",
            "ThrottleTimeMs",
            "ResponseQueueTimeMs",
            "ResponseSendTimeMs",
            "TotalTimeMs",
            "RequestBytes",
            "MessageConversionsTimeMs",
            "TemporaryMemoryBytes");

    private RequestHistograms() {}

    /** To be called before the controller and the broker start. */
    static void register() {
        KafkaMetricsGroup group = new KafkaMetricsGroup("kafka.network", "RequestMetrics");
        for (String request : REQUESTS) {
            HISTOGRAMS.forEach(name -> group.newHistogram(name, false, Map.of("request", request)));
        }
    }
}
