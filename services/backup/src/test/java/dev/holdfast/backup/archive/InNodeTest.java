package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.remote.Target;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a backup must do to run in a node's process. */
@Tag("long")
@Timeout(180)
class InNodeTest {

    @TempDir
    private Path temp;

    @Test
    void theTargetIsFoundByItsNameAndItsCertificateMustBeForThatName() throws Exception {
        TestTarget.needTools();
        String request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=vault"
                + " -addext subjectAltName=DNS:localhost -keyout key.pem -out vault.pem 2>/dev/null";
        assertThat(new ProcessBuilder("sh", "-c", request)
                        .directory(temp.toFile())
                        .start()
                        .waitFor())
                .isZero();
        String byNumber = TestTarget.onOwnServer(
                        "--cert=" + temp.resolve("vault.pem"), "--key=" + temp.resolve("key.pem"))
                .target()
                .address();
        String certificate = Files.readString(temp.resolve("vault.pem"));

        List<String> results = SmallNode.backUp(
                temp,
                "restic",
                new Target("vault", byNumber.replace("127.0.0.1", "localhost"), TestTarget.PASSWORD, certificate, 0),
                new Target("vault", byNumber, TestTarget.PASSWORD, certificate, 0));

        assertThat(results.getFirst()).isEqualTo("made");
        assertThat(results.getLast()).contains("shows a certificate");
    }

    @Test
    void answersOfTargetAndResticThatAreLargerThanTheHeapDoNotFillIt() throws Exception {
        TestTarget.needTools();
        Path restic = Files.writeString(temp.resolve("restic"), """
                #!/bin/sh
                flood() { printf "$1"; head -c 14000000 /dev/zero | tr '\\0' x; echo; }
                case $1 in
                version) echo restic 0.14.0 ;;
                snapshots) flood '[{' ;;
                backup) flood '{'; flood '{' >&2; echo 'Fatal: the last word' >&2; exit 1 ;;
                esac
                """);
        Files.setPosixFilePermissions(restic, PosixFilePermissions.fromString("rwx------"));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", InNodeTest::flood);
        server.start();
        try {
            String address = "rest:http://127.0.0.1:" + server.getAddress().getPort();

            List<String> results = SmallNode.backUp(
                    temp,
                    restic.toString(),
                    at(address + "/long"),
                    at(address + "/endless-name"),
                    at(address + "/endless-file"));

            assertThat(results).hasSize(3);
            assertThat(results.get(0)).contains("the last word");
            assertThat(results.get(1)).contains("does not answer as a server for restic does");
            assertThat(results.get(2)).contains("larger than the limit of 65536 bytes");
        } finally {
            server.stop(0);
        }
    }

    private static Target at(String address) {
        return new Target("vault", address, TestTarget.PASSWORD, null, 0);
    }

    /** Each list has 150,000 files. What is endless ends when the client leaves. */
    private static void flood(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean isList = path.endsWith("/");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = new BufferedOutputStream(exchange.getResponseBody())) {
            out.write("[{\"name\":\"".getBytes(StandardCharsets.UTF_8));
            while (path.startsWith(isList ? "/endless-name" : "/endless-file")) {
                out.write('a');
            }
            for (long file = 0; isList && file < 150_000; file++) {
                out.write(("a".repeat(58) + (100_000 + file) + "\",\"size\":1},{\"name\":\"")
                        .getBytes(StandardCharsets.UTF_8));
            }
            out.write("\"}]".getBytes(StandardCharsets.UTF_8));
        }
    }
}
