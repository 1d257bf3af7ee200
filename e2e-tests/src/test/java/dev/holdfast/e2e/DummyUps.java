package dev.holdfast.e2e;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.operations.imports.Tool;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Network UPS Tools on loopback, with the driver dummy-ups. */
final class DummyUps implements AutoCloseable {

    private static final Path PROGRAMS = Path.of("/lib/nut");
    private static final Duration WITHIN = Duration.ofSeconds(30);

    private final Path folder = Files.createTempDirectory("holdfast-ups");
    private final List<Process> processes = new ArrayList<>();
    private final int port;

    DummyUps() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(
                folder.resolve("ups.conf"), "pollinterval = 1\n[rack]\ndriver = dummy-ups\nport = rack.dev\n");
        Files.writeString(folder.resolve("rack.dev"), "ups.status: OL\nbattery.runtime: 3000\n");
        Files.writeString(folder.resolve("upsd.conf"), "LISTEN 127.0.0.1 " + port + "\n");
        Files.writeString(folder.resolve("upsd.users"), "[test]\npassword = test\nactions = SET\n");
        start("dummy-ups", "-a", "rack");
        Waiting.until(() -> Files.exists(folder.resolve("dummy-ups-rack")), WITHIN);
        start("upsd");
        Waiting.until(this::isWritable, WITHIN);
    }

    /** The server refuses a change until the driver has told it which variables may be set. */
    private boolean isWritable() {
        return Tool.run(List.of("upsrw", name())).output().contains("[ups.status]");
    }

    static boolean isInstalled() {
        return Files.exists(PROGRAMS.resolve("dummy-ups"));
    }

    private void start(String program, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(
                        Stream.of(PROGRAMS.resolve(program).toString(), "-F", "-u", System.getProperty("user.name")),
                        Stream.of(arguments))
                .toList());
        Stream.of("NUT_CONFPATH", "NUT_STATEPATH", "NUT_ALTPIDPATH")
                .forEach(name -> builder.environment().put(name, folder.toString()));
        processes.add(builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve(program + ".log").toFile())
                .start());
    }

    String name() {
        return "rack@127.0.0.1:" + port;
    }

    void set(String assignment) throws Exception {
        Command.run(0, folder, List.of("upsrw", "-s", assignment, "-u", "test", "-p", "test", name()));
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        FileTree.discard(folder);
    }
}
