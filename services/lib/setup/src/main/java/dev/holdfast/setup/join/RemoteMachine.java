package dev.holdfast.setup.join;

import dev.holdfast.setup.pairing.Channel;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** A machine on which 'holdfast join' runs. */
final class RemoteMachine implements Machine {

    private static final Duration AT_ONCE = Duration.ofSeconds(30);
    private static final Duration USUAL = Duration.ofMinutes(3);

    private final Channel channel;

    RemoteMachine(Channel channel) {
        this.channel = channel;
    }

    Greeting greeting() {
        try {
            return Greeting.read(channel.receive(AT_ONCE));
        } catch (IOException lost) {
            throw lost(lost);
        }
    }

    @Override
    public Map<String, String> perform(Step step, Map<String, String> request) {
        try {
            send(step, request);
            Map<String, String> answer = channel.receive(switch (step) {
                case SAY, TELL_TIME -> AT_ONCE;
                case STOP -> LocalMachine.LONGEST_STOP.plus(USUAL);
                default -> USUAL;
            });
            if (answer.containsKey(Step.ERROR)) {
                throw Failure.failed(answer.get(Step.ERROR));
            }
            return answer;
        } catch (IOException lost) {
            throw lost(lost);
        }
    }

    /** Sends the last message, and hangs up. */
    void end(Step step, Map<String, String> request) {
        try (channel) {
            send(step, request);
        } catch (IOException gone) {
            // It notices that itself.
        }
    }

    private void send(Step step, Map<String, String> request) throws IOException {
        Map<String, String> message = new HashMap<>(request);
        message.put(Step.FIELD, step.name());
        channel.send(message);
    }

    private Failure lost(IOException cause) {
        channel.close();
        return Failure.failed("the connection to 'holdfast join' on " + channel.remoteAddress() + " is lost", cause);
    }
}
