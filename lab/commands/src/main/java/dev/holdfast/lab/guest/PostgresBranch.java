package dev.holdfast.lab.guest;

import dev.holdfast.cli.demo.DatabaseGuest;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.lab.demo.KeptBranch;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Looks into a PostgreSQL that was set aside. It is opened as a copy: to recover after a crash it writes. */
final class PostgresBranch {

    private static final String HERE = "127.0.0.1";
    private static final Duration OPENS_WITHIN = Duration.ofSeconds(30);

    private PostgresBranch() {}

    /** Numbers of the intact rows of a run. */
    static BitSet rows(Path aside, String run) throws IOException {
        PostgresPrograms programs = PostgresPrograms.find().orElseThrow(() -> new IOException("PostgreSQL is no longer installed"));
        Path folder = Files.createTempDirectory("holdfast-branch-");
        try {
            copy(aside.resolve("data"), folder);
            if (programs.runAs() != null && ended(new ProcessBuilder(
                    "chown", "-R", programs.runAs().user(), folder.toString()).inheritIO().start()) != 0) {
                throw new IOException(folder + " cannot be given to " + programs.runAs().user());
            }
            return read(programs, folder.resolve("data"), run);
        } finally {
            FileTree.discard(folder);
        }
    }

    private static void copy(Path data, Path into) throws IOException {
        Process copying = new ProcessBuilder("cp", "-a", data.toString(), into.toString()).inheritIO().start();
        if (ended(copying) != 0) {
            throw new IOException(data + " cannot be copied");
        }
        Files.deleteIfExists(into.resolve("data/postmaster.pid"));
    }

    private static BitSet read(PostgresPrograms programs, Path data, String run) throws IOException {
        int port = freePort();
        List<String> command = programs.as("postgres", "-D", data.toString(), "-h", HERE, "-p", String.valueOf(port), "-k", "");
        Process server = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(data.resolveSibling("log").toFile()).start();
        try {
            return read("jdbc:postgresql://" + HERE + ":" + port + "/postgres", run, server);
        } catch (SQLException unreadable) {
            throw new IOException("the database that was set aside does not open: " + unreadable.getMessage(), unreadable);
        } finally {
            server.destroy();
            ended(server);
        }
    }

    private static BitSet read(String url, String run, Process server) throws SQLException {
        SQLException[] last = {new SQLException("the server exited immediately")};
        Connection[] open = new Connection[1];
        Waiting.until(() -> {
            try {
                open[0] = DriverManager.getConnection(url, DatabaseGuest.NAME, null);
            } catch (SQLException notYet) {
                last[0] = notYet;
            }
            return open[0] != null || !server.isAlive();
        }, OPENS_WITHIN);
        if (open[0] == null) {
            throw last[0];
        }
        try (Connection connection = open[0]) {
            return KeptBranch.rows(connection, run);
        }
    }

    private static int ended(Process process) throws IOException {
        try {
            if (!process.waitFor(OPENS_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
            return process.exitValue();
        } catch (InterruptedException hurried) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", hurried);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(HERE))) {
            return socket.getLocalPort();
        }
    }
}
