package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/**
 * The voters that are not there, and what that means.
 *
 * @param voters how many the cluster has
 * @param names of those that are missing
 * @param are what is known of them: {@code are off}, {@code do not answer}
 */
public record MissingVoters(int voters, List<String> names, String are) {

    private static final String SILENT = "do not answer";

    private static final int ANSWERS_WITHIN_MS = 500;

    /** Asks each machine: one of these ports is open as soon as its node has started, alone or not. */
    public static MissingVoters ask(ClusterConfig cluster) {
        return new MissingVoters(
                cluster.voters().size(),
                cluster.voters().stream().filter(voter -> !answers(cluster.addressOf(voter))).toList(), SILENT);
    }

    private static boolean answers(String address) {
        return answers(address, Ports.CONTROLLER) || answers(address, Ports.HTTP);
    }

    /** Whether something takes a connection there within half a second. */
    public static boolean answers(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), ANSWERS_WITHIN_MS);
            return true;
        } catch (IOException | RuntimeException noAnswer) {
            return false;
        }
    }

    /** Who is waited for; empty if more than half are there. */
    public Optional<String> awaited() {
        int more = voters / 2 + 1 - (voters - names.size());
        return more <= 0
                ? Optional.empty()
                : Optional.of(names.size() + " of " + voters + " " + are + ": " + String.join(", ", names)
                        + "; nothing is decided before " + (more == 1 ? "one more is on" : more + " more are on")
                        // Whoever is cut off sees the same as whoever is the last one left.
                        + (are.equals(SILENT) ? ". It is also possible that this host cannot reach them" : ""));
    }
}
