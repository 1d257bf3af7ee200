package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.setup.pairing.Channel;
import dev.holdfast.setup.pairing.JoinCode;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** The side of 'holdfast join': it greets, then performs the steps that the inviting machine asks for. */
public final class Joiner {

    private static final Duration PATIENCE = JoinCode.VALID.plusMinutes(5);

    /** @param text what to do next, for people */
    public record Result(String cluster, String node, String text) {}

    private Joiner() {}

    /** @param greeting from this machine's address on the way to the other */
    public static Result join(InetSocketAddress to, JoinCode code, Function<String, Greeting> greeting, Machine here) {
        try (Channel channel = connect(to, code)) {
            channel.send(greeting.apply(channel.localAddress()).fields());
            while (true) {
                Map<String, String> request = channel.receive(PATIENCE);
                Step step = Step.valueOf(request.get(Step.FIELD));
                if (step == Step.DONE) {
                    return new Result(request.get("cluster"), request.get("node"), request.get("text"));
                }
                if (step == Step.ABORT) {
                    throw Failure.failed(request.get("text"));
                }
                channel.send(answer(here, step, request));
            }
        } catch (IOException lost) {
            throw Failure.noAnswer("the connection to " + to.getHostString() + " is lost. See what the command there says. If the node "
                    + "was started already, './holdfast status' shows it");
        }
    }

    private static Map<String, String> answer(Machine here, Step step, Map<String, String> request) {
        try {
            return here.perform(step, request);
        } catch (Failure failure) {
            return Map.of(Step.ERROR, failure.getMessage());
        }
    }

    private static Channel connect(InetSocketAddress to, JoinCode code) {
        try {
            return Channel.connect(to, code);
        } catch (SSLException another) {
            throw Failure.failed(to.getHostString() + " does not know this code. Use the line that it printed last", another);
        } catch (IOException silent) {
            throw Failure.noAnswer(("%s does not answer on port %d (%s). A code is valid only while the command that printed it waits; "
                    + "'./holdfast invite' prints a new one. If it still waits, open the firewall there:%n%s%n%s").formatted(
                            to.getHostString(), to.getPort(), silent.getMessage(),
                            PortCheck.rules("tcp", Stream.concat(Stream.of(to.getPort()), PortCheck.OF_VOTER.stream()).toList()),
                            PortCheck.rules("udp", List.of(Ports.GUARD))));
        }
    }
}
