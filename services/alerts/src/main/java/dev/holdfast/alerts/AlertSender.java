package dev.holdfast.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.alert.AlertMessage.Kind;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The process that sends one message: {@code AlertSender NODE_FOLDER CHANNEL MILLISECONDS}. It reads the message from
 * its input and prints one line, {@code REACH detail}. A node that runs on during an update starts the new release's
 * sender, so arguments, input and output may only be added to.
 */
public final class AlertSender {

    private AlertSender() {}

    public static void main(String[] args) throws IOException {
        // The node kills this process when its time is up. This is for the case that the node has died.
        Duration limit = Duration.ofMillis(Long.parseLong(args[2]));
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> Runtime.getRuntime().halt(1));
        Properties input = new Properties();
        input.load(new InputStreamReader(System.in, UTF_8));
        Outcome outcome =
                send(new ReceiversFile(new NodeFolder(Path.of(args[0]))), Channel.valueOf(args[1]), alert(input));
        System.out.writeBytes((outcome.reach() + " " + outcome.detail() + "\n").getBytes(UTF_8));
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    static Outcome send(ReceiversFile file, Channel channel, Alert alert) {
        try {
            Receivers receivers = file.read();
            return switch (channel) {
                case EMAIL -> MailSender.send(receivers.email().orElseThrow(), alert, receivers.console());
                case WEBHOOK -> HttpSender.post(receivers.webhook().orElseThrow(), alert, receivers.console());
                case DEAD_MAN_SWITCH ->
                    HttpSender.call(receivers.deadManSwitch().orElseThrow());
            };
        } catch (UnusableReceivers unusable) {
            return Outcome.failed(channel, unusable.getMessage());
        } catch (RuntimeException | LinkageError unexpected) {
            // Its message may hold a secret.
            return Outcome.failed(channel, "unexpected " + unexpected.getClass().getName());
        }
    }

    private static Alert alert(Properties input) {
        String subjects = input.getProperty("subjects");
        return new Alert(
                input.getProperty("id"),
                input.getProperty("cluster"),
                input.getProperty("node"),
                Kind.valueOf(input.getProperty("kind")),
                input.getProperty("headline"),
                subjects.isEmpty() ? List.of() : List.of(subjects.split(" ")),
                input.getProperty("text"));
    }
}
