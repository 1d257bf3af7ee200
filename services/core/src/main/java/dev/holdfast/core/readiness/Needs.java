package dev.holdfast.core.readiness;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RunAs;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a guest needs of its node that only the node itself can look for. Each node reports as soon as it has checked
 * new needs, also if it lacks nothing: a command can wait for that.
 *
 * @param programs those that come neither with Holdfast nor with the volume
 * @param secrets the values that name a file
 * @param runAs null for none
 * @param machine null for none
 */
public record Needs(List<String> programs, List<String> secrets, RunAs runAs, MachineSpec machine) {

    public static final Needs NONE = new Needs(List.of(), List.of(), null, null);

    private static final Pattern INTERPRETER = Pattern.compile("(.*/)?(sh|bash|dash|python[0-9.]*|perl|ruby|node)");
    private static final Pattern JAVA = Pattern.compile("(.*/)?java|\\$\\{java}");

    public static Needs of(GuestSpec spec) {
        List<String> probe = spec.probe() instanceof ProbeSpec.Command command ? command.command() : List.of();
        String password = spec.probe() instanceof ProbeSpec.Sql sql ? sql.password() : null;
        return new Needs(
                Stream.of(spec.command(), probe)
                        .flatMap(command -> Stream.concat(command.stream().limit(1), script(command).stream()))
                        .filter(program -> !program.equals("${java}") && !program.startsWith("${volume}"))
                        .toList(),
                Stream.concat(spec.environment().values().stream(), Stream.ofNullable(password))
                        .filter(value -> value.startsWith(Passwords.IN_FILE))
                        .sorted()
                        .toList(),
                spec.runAs(),
                spec.machine());
    }

    /** The script or jar that the command runs. Any other path in it may be one that the guest creates. */
    public static Optional<String> script(List<String> command) {
        if (command.size() < 2) {
            return Optional.empty();
        }
        if (INTERPRETER.matcher(command.getFirst()).matches()) {
            return Optional.of(command.get(1)).filter(file -> file.startsWith("/"));
        }
        int option = JAVA.matcher(command.getFirst()).matches() ? command.indexOf("-jar") : -1;
        return option < 0
                ? Optional.empty()
                : command.stream().skip(option + 1L).findFirst();
    }

    /**
     * Whether the nodes report after this change of a guest.
     *
     * @param before null for a guest that is new to the node
     */
    public static boolean areNew(GuestSpec before, GuestSpec after) {
        return !of(after).equals(NONE) && (before == null || !of(after).equals(of(before)));
    }
}
