package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code holdfast console} as a process of its own, started by the launcher. */
final class ConsoleProcess implements AutoCloseable {

    private final Path log;
    private final List<String> options;
    private Process process;
    private URI address;

    /** @param folder gets a file with what it writes to standard error */
    ConsoleProcess(Path folder, String... options) throws IOException {
        this.log = folder.resolve("console.log");
        this.options = List.of(options);
        start();
    }

    /** Starts it: on a free port at first, then on the same one. */
    void start() throws IOException {
        String listen = "127.0.0.1:" + (address == null ? 0 : address.getPort());
        List<String> command = new ArrayList<>(List.of("../holdfast", "console", "--listen", listen, "-o", "json"));
        command.addAll(options);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("HOLDFAST_NO_BUILD", "1");
        process = builder.start();
        String line = process.inputReader().readLine();
        assertThat(line).as("what the console prints; see %s", log).isNotNull();
        address = URI.create(new ObjectMapper().readTree(line).get("address").asText());
    }

    /** The address that it printed. */
    String address() {
        return address.toString();
    }

    String url(String path) {
        return address.resolve(path).toString();
    }

    void signal(String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + signal, String.valueOf(process.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
