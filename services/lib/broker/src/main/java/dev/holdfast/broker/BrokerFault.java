package dev.holdfast.broker;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Kafka has decided that it cannot go on and would have ended the JVM. That broker is broken.
 *
 * @param status    exit status Kafka asked for
 * @param lastError the last error the broker logged before it gave up, if it logged any
 */
public record BrokerFault(int status, Optional<String> lastError) {
    /** One line for the log and the terminal. */
    public String describe() {
        return "the Kafka broker gave up (status " + status + "): "
                + lastError.orElse("it gave no reason") + "; details are in node.log";
    }

    /**
     * From now on Kafka does not end the JVM on a fatal error. The thread that asked for it never continues, because Kafka relies on
     * not returning.
     *
     * @param onFault called on that thread
     */
    static void catchAll(Consumer<BrokerFault> onFault) {
        LastBrokerError lastError = LastBrokerError.watch();
        Exit.Procedure surface = (status, message) -> {
            onFault.accept(new BrokerFault(status, lastError.text()));
            throw new BrokerGone();
        };
        Exit.setExitProcedure(surface);
        Exit.setHaltProcedure(surface);
    }

    /** Unwinds the thread that wanted to end the process. */
    private static final class BrokerGone extends Error {
        private static final long serialVersionUID = 1L;

        BrokerGone() {
            super("the broker stopped by itself", null, false, false);
        }
    }
}
