package dev.holdfast.cluster.wire;

import dev.holdfast.cluster.factor.HeldFactor;
import dev.holdfast.messaging.security.PeerTls;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges second factors with voters, as a voter or as the administrator. It needs no quorum. */
public final class FactorPeers {

    private static final Logger LOG = LoggerFactory.getLogger(FactorPeers.class);

    private final VoterCall call;
    private final Duration within;

    /** @param addresses by the name of a voter */
    public FactorPeers(PeerTls tls, UnaryOperator<String> addresses, Duration within) {
        this.call = new VoterCall(tls, addresses);
        this.within = within;
    }

    /** Gives these to all at once. Returns what each held before; a voter that does not answer is left out. */
    public Map<String, VoterFactors> exchange(Collection<String> voters, List<HeldFactor> factors) {
        Map<String, VoterFactors> answers = new ConcurrentSkipListMap<>();
        Inquiry inquiry = new Inquiry.FactorExchange(factors);
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().daemon().name("factors").factory())) {
            for (String voter : voters) {
                threads.execute(() -> {
                    try {
                        answers.put(voter, call.ask(voter, inquiry, within, VoterFactors::read));
                    } catch (IOException silent) {
                        LOG.debug("{} exchanged no second factors: {}", voter, VoterCall.reasonOf(silent));
                    }
                });
            }
        }
        return answers;
    }
}
