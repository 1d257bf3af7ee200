package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.factor.Ticket;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Where the command line keeps a person's ticket between commands. */
public record TicketFile(Path path) {

    /** Environment: the file. Default: security/USER.ticket beside cluster.yaml. */
    public static final String VARIABLE = "HOLDFAST_TICKET_FILE";

    public static TicketFile of(ClusterFolder folder, String user, Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        return new TicketFile(
                named.isEmpty()
                        ? folder.secrets().ticketOf(user)
                        : Path.of(named).toAbsolutePath());
    }

    /** Empty if there is none. A voter then says whether one is needed. */
    public String read() {
        try {
            String text = Files.readString(path).strip();
            return Ticket.isWellFormed(text) ? text : "";
        } catch (IOException none) {
            return "";
        }
    }

    /** Only its owner can read it. */
    public void write(String ticket) {
        try {
            AtomicFile.replaceSecret(path, ticket + "\n");
        } catch (IOException unwritable) {
            throw Failure.failed(
                    "cannot write the ticket to " + path + ". Name another file in " + VARIABLE, unwritable);
        }
    }

    /** @return whether there was one */
    public boolean delete() {
        try {
            return Files.deleteIfExists(path);
        } catch (IOException unwritable) {
            throw Failure.failed("cannot delete the ticket in " + path, unwritable);
        }
    }
}
