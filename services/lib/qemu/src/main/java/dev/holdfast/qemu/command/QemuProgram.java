package dev.holdfast.qemu.command;

import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The QEMU of this node, and which types of machines it knows. */
public final class QemuProgram {

    private static final String NAME = "qemu-system-x86_64";
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(30);

    /** {@code q35   Standard PC (Q35 + ICH9, 2009) (alias of pc-q35-7.2)}: the newest of its kind. */
    private static final Pattern NEWEST = Pattern.compile("(?m)^q35 .*\\(alias of (pc-q35-[^)]+)\\)");


    private final Path program;

    private QemuProgram(Path program) {
        this.program = program;
    }

    /** Empty if it is not installed. */
    public static Optional<QemuProgram> find() {
        return SearchPath.here().find(NAME).map(QemuProgram::new);
    }

    static QemuProgram require() throws Lack {
        return find().orElseThrow(() -> new Lack("has no QEMU", MachineProgram.NO_QEMU));
    }

    /** The versioned types of this host's QEMU, the newest first; none if it has no QEMU that answers. */
    public static List<String> typesHere() {
        try {
            return Pattern.compile("(?m)^(pc-(?:q35|i440fx)-(\\d+)\\.(\\d+)[.\\d]*) ").matcher(require().types()).results()
                    .sorted(Comparator.comparing(type -> -1000 * Integer.parseInt(type.group(2)) - Integer.parseInt(type.group(3))))
                    .map(type -> type.group(1))
                    .toList();
        } catch (IOException none) {
            return List.of();
        }
    }

    public Path path() {
        return program;
    }

    /**
     * The versioned type to be used for a machine.
     *
     * @param wanted {@code null} for the newest
     * @throws IOException if this QEMU does not know it
     */
    String type(String wanted, Lookups lookups) throws IOException {
        String known = lookups.get(program, List.of(program), String.class, this::types);
        if (wanted == null) {
            Matcher newest = NEWEST.matcher(known);
            if (newest.find()) {
                return newest.group(1);
            }
            throw new Lack("has a QEMU without a default q35 type",
                    "type: 'qemu-system-x86_64 -machine help' shows no default q35 version: set one, for example pc-q35-7.2");
        }
        if (Pattern.compile("(?m)^" + Pattern.quote(wanted) + " ").matcher(known).find()) {
            return wanted;
        }
        throw new Lack("has a QEMU that does not know " + wanted,
                "type: the QEMU of this node does not know %s: update it, or leave this node out with 'nodes'".formatted(wanted));
    }

    /** Refuses a QEMU that could not mirror a disk. It changes a running drive's file since 6.1. */
    void requireMirrors(Lookups lookups) throws IOException {
        List<String> drivers = List.of(lookups.get(List.of(program, "drivers"), List.of(program), String.class,
                () -> answer("-drive", "format=help")).split("\\s+"));
        if (!drivers.containsAll(List.of("quorum", "nbd")) || type(null, lookups).matches("pc-q35-([1-5]\\..*|6\\.0)")) {
            throw new Lack("has a QEMU that cannot mirror disks", "replication.mode: synchronous needs QEMU 6.1 or newer with the "
                    + "drivers quorum and nbd: install Debian's, or set replication.mode=snapshots");
        }
    }

    private String types() throws IOException {
        return answer("-machine", "help");
    }

    private String answer(String... question) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(question));
        Command.Result said = Command.of(command).withErrors().within(ANSWERS_WITHIN).run();
        if (said.timedOut()) {
            throw new IOException(
                    "'" + String.join(" ", command) + "' does not answer within " + ANSWERS_WITHIN.toSeconds() + " s");
        }
        return said.output();
    }
}
