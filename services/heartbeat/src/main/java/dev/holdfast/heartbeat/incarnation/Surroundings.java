package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.heartbeat.GuardPeers;
import dev.holdfast.host.clock.ClockReading;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What outlives an incarnation: clocks, clients, codecs.
 *
 * @param clockOrigin where the witness clock begins
 * @param nodes told which nodes there are, before they are reached
 * @param pool what was last found of the pool of this node's volumes, for its beats; answers null if there is none, at
 *     once and without throwing
 * @param host what this node has for virtual machines, for its beats; null while that is not known, and answered as the pool
 * @param hangingDisk the folder of volumes whose disk hangs; answered as the pool is
 * @param acks told how long the log took to acknowledge each beat; must not block
 * @param heard told of each heartbeat that is read, with its offset; must not block
 * @param additions adds the results of probes and the count of crashes to the guard's report; must not block
 */
public record Surroundings(
        AgentFacts facts,
        KafkaClients clients,
        RecordDecoder decoder,
        Function<String, RecordEncoder> encoders,
        LeaseClock leaseClock,
        WitnessClock witnessClock,
        ClockReading clockOrigin,
        Consumer<ClusterSettings> nodes,
        GuardPeers.Places guards,
        Supplier<PoolHealth> pool,
        Supplier<MachineHost> host,
        Supplier<Optional<Path>> hangingDisk,
        Consumer<Duration> acks,
        ObjLongConsumer<Heartbeat> heard,
        UnaryOperator<GuardReport> additions) {

    /** The encoder of one service of this node. */
    RecordEncoder encoder(String service) {
        return encoders.apply(service);
    }

    ClusterLog log() {
        return new ClusterLog(clients, decoder);
    }
}
