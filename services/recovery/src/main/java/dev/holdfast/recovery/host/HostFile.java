package dev.holdfast.recovery.host;

import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlFile;
import dev.holdfast.spec.yaml.YamlSection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file host.yaml: what this host's root allows. Without it, nothing is allowed.
 *
 * @param ups as upsc names it; null for none
 * @param poweroff a line for the shell; null if that is not allowed
 * @param reboot likewise
 * @param run the lines that a rolling reboot may run first
 * @param overcommitMemory whether machines may have what the host itself needs; null if the file does not say
 */
record HostFile(String ups, String poweroff, String reboot, List<String> run, Boolean overcommitMemory) {

    static final HostFile NONE = new HostFile(null, null, null, List.of(), null);

    private static final int MOST_BYTES = 16 << 10;
    private static final String OVERCOMMIT = "overcommitMemory";

    /** @throws IllegalArgumentException with the first mistake */
    static HostFile read(Path file) {
        String text = Files.exists(file) ? YamlFile.text(file, MOST_BYTES, HostFile::mistake) : "";
        if (text.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"))) {
            return NONE;
        }
        YamlSection top = YamlDocument.parse(
                        text, "docs/maintenance.md", new Problems("").throwing(problem -> mistake(problem.atLine())))
                .orElseThrow()
                .only("ups", "poweroff", "reboot", "run", OVERCOMMIT);
        HostFile read = new HostFile(
                top.text("ups", null),
                command(top, "poweroff"),
                command(top, "reboot"),
                top.writtenList("run"),
                top.lacks(OVERCOMMIT) ? null : top.flag(OVERCOMMIT, false));
        if (read.ups != null && !read.ups.matches("\\w[\\w.-]*(@\\S+)?")) {
            top.refuse("ups", read.ups, "must be NAME or NAME@HOST, as for upsc");
        }
        if (read.run.size() > HostFacts.MOST_COMMANDS
                || read.run.stream().anyMatch(line -> line.length() > HostFacts.LONGEST_COMMAND)) {
            throw mistake("run may have " + HostFacts.MOST_COMMANDS + " commands of " + HostFacts.LONGEST_COMMAND
                    + " characters; put the rest into a script");
        }
        return read;
    }

    /** The shell would take "true", "false" and "yes" for programs. */
    private static String command(YamlSection top, String field) {
        String line = top.written(field).orElse(null);
        if (line != null && line.matches("(?i)true|false|yes|no|on|off|")) {
            top.refuse(field, line, "must be a command, for example: systemctl " + field);
        }
        return line;
    }

    private static IllegalArgumentException mistake(String what) {
        return new IllegalArgumentException("host.yaml: " + what);
    }
}
