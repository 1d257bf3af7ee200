package dev.holdfast.operations.terminal;

import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.UsageSample;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Connects to the screen, serial line or log of a guest on any node. The log records who does, and names the keys of both sides. */
public record Viewer(Operator operator, String guest) {

    /** @throws Failure if it is refused, or the node cannot be reached */
    public Duplex open(GuestAction what) {
        return SideChannel.open(operator, key -> new OperatorCommand.RequestAction(guest, what, key));
    }

    /** The end of its output. */
    public String log() {
        return read(GuestAction.LOG);
    }

    /** What it has used on its present node in the last hours, oldest first. */
    public List<UsageSample> usage() {
        return read(GuestAction.USAGE).lines().map(UsageSample::parse).toList();
    }

    private String read(GuestAction what) {
        try (Duplex text = open(what)) {
            return new String(text.in().readNBytes(1 << 20), StandardCharsets.UTF_8);
        } catch (IOException cut) {
            throw Failure.failed("the connection to the node of " + guest + " was cut: " + cut.getMessage(), cut);
        }
    }
}
