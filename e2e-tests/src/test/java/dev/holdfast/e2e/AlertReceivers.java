package dev.holdfast.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A mail server and a webhook on loopback. */
final class AlertReceivers implements AutoCloseable {

    private final GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp").dynamicPort());
    private final HttpServer webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final List<JsonNode> posted = new CopyOnWriteArrayList<>();

    AlertReceivers() throws IOException {
        mail.start();
        webhook.createContext("/", exchange -> {
            posted.add(new ObjectMapper().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
    }

    /** Writes the file for {@code alerts set}. */
    Path describe(Path file) throws IOException {
        return Files.writeString(file, """
                email: {host: 127.0.0.1, port: %d, security: none, from: holdfast@example.org, to: [it@example.org]}
                webhook: {url: 'http://127.0.0.1:%d/'}
                noQuorumAfter: 10s
                """.formatted(
                        mail.getSmtp().getPort(), webhook.getAddress().getPort()));
    }

    /** The messages of that state and about that subject that came both ways. */
    List<JsonNode> got(String state, String subject) {
        return posted.stream()
                .filter(message -> message.get("state").asText().equals(state))
                .filter(message -> message.get("subjects").toString().contains(subject))
                .filter(message -> wasMailed(message.get("id").asText()))
                .toList();
    }

    private boolean wasMailed(String id) {
        try {
            for (MimeMessage message : mail.getReceivedMessages()) {
                if (message.getMessageID().contains(id)) {
                    return true;
                }
            }
            return false;
        } catch (MessagingException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    @Override
    public void close() {
        posted.forEach(message -> System.out.println("alert: " + message));
        webhook.stop(0);
        mail.stop();
    }
}
