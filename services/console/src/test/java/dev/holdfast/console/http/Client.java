package dev.holdfast.console.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Speaks HTTP to a test's own server, with cookies. Unlike the JDK's client it sends any path and any Host header. */
public final class Client {

    private static final int PATIENCE_MS = 20_000;

    private final int port;
    private final Map<String, String> cookies = new LinkedHashMap<>();

    /** The names of the headers are in lower case. */
    public record Answer(int status, Map<String, String> headers, byte[] bytes) {

        public String body() {
            return new String(bytes, StandardCharsets.UTF_8);
        }

        /** The value of a form's field. */
        public String field(String name) {
            Matcher found =
                    Pattern.compile("name=\"" + name + "\" value=\"([^\"]*)\"").matcher(body());
            return found.find() ? found.group(1) : "";
        }
    }

    public Client(int port) {
        this.port = port;
    }

    public Map<String, String> cookies() {
        return cookies;
    }

    public Answer get(String target, String... headers) {
        return ask("GET", target, "", headers);
    }

    /** As a page of the console sends it. */
    public Answer post(String target, String form) {
        return ask("POST", target, form, "Sec-Fetch-Site: same-origin");
    }

    public Answer ask(String method, String target, String body, String... headers) {
        try (Socket socket = open(method, target, body, headers)) {
            return read(socket);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends a request, and leaves the answer to the caller. */
    public Socket open(String method, String target, String body, String... headers) throws IOException {
        StringBuilder request = new StringBuilder(method + " " + target + " HTTP/1.1\r\nConnection: close\r\n");
        Arrays.stream(headers).forEach(header -> request.append(header).append("\r\n"));
        if (!request.toString().contains("\nHost:")) {
            request.append("Host: 127.0.0.1:" + port + "\r\n");
        }
        request.append(
                cookies.entrySet().stream().map(String::valueOf).collect(Collectors.joining("; ", "Cookie: ", "\r\n")));
        request.append("Content-Length: " + body.length() + "\r\n\r\n" + body);
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(PATIENCE_MS);
        socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    /** Reads until the text has come, and returns all that came. */
    public static String readUntil(Socket socket, String text) throws IOException {
        StringBuilder read = new StringBuilder();
        while (read.indexOf(text) < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("the answer ended without '" + text + "': " + read);
            }
            read.append((char) next);
        }
        return read.toString();
    }

    private Answer read(Socket socket) throws IOException {
        String head = readUntil(socket, "\r\n\r\n");
        Map<String, String> headers = head.strip()
                .lines()
                .skip(1)
                .map(line -> line.split(": ", 2))
                .collect(Collectors.toMap(line -> line[0].toLowerCase(Locale.ROOT), line -> line[1]));
        if (headers.containsKey("set-cookie")) {
            String[] cookie = headers.get("set-cookie").split(";")[0].split("=", 2);
            cookies.compute(cookie[0], (_, _) -> cookie[1].isEmpty() ? null : cookie[1]);
        }
        boolean isChunked = headers.containsKey("transfer-encoding");
        return new Answer(
                Integer.parseInt(head.split(" ")[1]),
                headers,
                isChunked ? chunks(socket) : socket.getInputStream().readAllBytes());
    }

    private static byte[] chunks(Socket socket) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        int size;
        do {
            size = Integer.parseInt(readUntil(socket, "\r\n").strip(), 16);
            body.write(socket.getInputStream().readNBytes(size));
            readUntil(socket, "\r\n");
        } while (size > 0);
        return body.toByteArray();
    }
}
