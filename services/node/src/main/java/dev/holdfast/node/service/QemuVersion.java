package dev.holdfast.node.service;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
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
        Command asking =
                Command.of(program.toString(), "--version").withErrors().within(ANSWERS_WITHIN);
        Matcher told = VERSION.matcher(asking.runInterruptibly().output());
        return told.find() ? told.group(1) : null;
    }
}
