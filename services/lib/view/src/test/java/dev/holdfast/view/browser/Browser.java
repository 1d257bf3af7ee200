package dev.holdfast.view.browser;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** Chromium without a window, which reaches nothing but loopback. To be closed. */
public final class Browser implements AutoCloseable {

    static final long PATIENCE_SECONDS = 60;

    private static final Path PROGRAM = Path.of("/usr/bin/chromium");

    private final Process process;
    private final int port;
    private final HttpClient http = HttpClient.newHttpClient();

    private Browser(Process process, Path folder) throws Exception {
        this.process = process;
        this.port = port(folder);
    }

    /** Skips the test, with the reason and the remedy, where there is no Chromium. */
    public static void orSkip() {
        Assumptions.assumeTrue(
                Files.isExecutable(PROGRAM),
                "no Chromium here: no " + PROGRAM + "; infra/ci/prepare installs it (apt-get install chromium)");
    }

    /**
     * Starts it.
     *
     * @param folder for all that it keeps
     */
    public static Browser start(Path folder) throws Exception {
        Process process = new ProcessBuilder(
                        PROGRAM.toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--no-first-run",
                        "--disable-extensions",
                        "--user-data-dir=" + folder,
                        "--remote-debugging-port=0",
                        "--disable-background-networking",
                        "--disable-component-update",
                        // Consoles sign their own certificates, and it reaches nothing but this machine.
                        "--ignore-certificate-errors",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return new Browser(process, folder);
        } catch (Exception failed) {
            end(process);
            throw failed;
        }
    }

    /** It says where it listens in a file, once it does. */
    private int port(Path folder) throws Exception {
        Path file = folder.resolve("DevToolsActivePort");
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS); System.nanoTime() < end; ) {
            if (Files.exists(file) && Files.readString(file).contains("\n")) {
                return Integer.parseInt(Files.readAllLines(file).getFirst());
            }
            if (!process.isAlive()) {
                throw new IOException("Chromium ended with " + process.exitValue());
            }
            Thread.sleep(50);
        }
        throw new IOException("Chromium does not say where it listens");
    }

    /** Opens an empty tab. All tabs share cookies and connections. */
    public Tab newTab() throws Exception {
        HttpRequest open = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/new"))
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
        String target = http.send(open, BodyHandlers.ofString()).body();
        return new Tab(
                http,
                URI.create(new ObjectMapper()
                        .readTree(target)
                        .get("webSocketDebuggerUrl")
                        .asText()));
    }

    @Override
    public void close() {
        http.shutdownNow();
        end(process);
    }

    /** With all its children: they would go on writing into its folder. */
    private static void end(Process process) {
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        all.add(process.toHandle());
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(each -> each.onExit().orTimeout(10, TimeUnit.SECONDS).join());
    }
}
