package dev.holdfast.setup.takeover;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.protocol.PromiseStatus;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.util.List;

/** Finds guards of other nodes that are still armed. A guard answers no stranger, but it asks each voter twice a second. */
final class OldGuards {

    private static final int LISTEN_MS = 1_500;

    private OldGuards() {}

    /** One sentence for each. This node's guard says whom it hears; without that guard, its port is free to listen on. */
    static List<String> signsOfLife(NodeFolder folder) {
        try (DatagramSocket socket = new DatagramSocket(Ports.GUARD)) {
            return listen(socket);
        } catch (IOException portInUse) {
            return heardByOwnGuard(folder);
        }
    }

    private static List<String> listen(DatagramSocket socket) {
        try {
            DatagramPacket packet = new DatagramPacket(new byte[1], 1);
            socket.setSoTimeout(LISTEN_MS);
            socket.receive(packet);
            return List.of("a guard still runs at " + packet.getAddress().getHostAddress());
        } catch (IOException silence) {
            return List.of();
        }
    }

    private static List<String> heardByOwnGuard(NodeFolder folder) {
        try (GuardClient guard = connect(folder)) {
            return guard.promises() instanceof Answer.Given<PromiseStatus>(PromiseStatus status)
                    ? status.report().heard().entrySet().stream()
                            .filter(other -> other.getValue().isHeard())
                            .map(other -> "the guard of " + other.getKey() + " still runs")
                            .toList()
                    : List.of();
        } catch (IOException noGuard) {
            return List.of();
        }
    }

    /** The guests that still run on this node, as they do while it is disarmed. */
    static List<String> ownGuests(NodeFolder folder) {
        try (GuardClient guard = connect(folder)) {
            return guard.list() instanceof Answer.Given<List<GuestView>>(List<GuestView> guests)
                    ? guests.stream().map(GuestView::guest).toList()
                    : List.of();
        } catch (IOException noGuard) {
            return List.of();
        }
    }

    private static GuardClient connect(NodeFolder folder) throws IOException {
        return GuardClient.connect(folder.run(), "takeover", new GuardListener() {});
    }
}
