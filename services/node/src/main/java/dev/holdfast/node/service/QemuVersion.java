package dev.holdfast.node.service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of QEMU, asked for again only when its file has changed: a node forks to start a program, and then faults on each page
 * that it writes to. For one thread.
 */
final class QemuVersion {

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(5);
    private static final Pattern VERSION = Pattern.compile("version ([0-9]+\\.[0-9]+)");

    private Map<String, Object> asked;
    private String version;

    /** Null if that program is gone or tells none. */
    String of(Path program) throws InterruptedException {
        try {
            Map<String, Object> file = Files.readAttributes(program, "unix:dev,ino,ctime");
            if (version == null || !file.equals(asked)) {
                version = ask(program);
                asked = file;
            }
            return version;
        } catch (IOException gone) {
            return null;
        }
    }

    private static String ask(Path program) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(program.toString(), "--version")
                .redirectErrorStream(true)
                .start();
        try {
            if (!process.waitFor(ANSWERS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                return null;
            }
            Matcher told = VERSION.matcher(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            return told.find() ? told.group(1) : null;
        } finally {
            process.destroyForcibly();
        }
    }
}
