package dev.holdfast.node.alerts;

import dev.holdfast.alerts.AlertSender;
import java.io.IOException;

/** The name by which a running node of an earlier release starts {@link AlertSender} after an update. */
public final class SenderMain {

    private SenderMain() {}

    public static void main(String[] args) throws IOException {
        AlertSender.main(args);
    }
}
