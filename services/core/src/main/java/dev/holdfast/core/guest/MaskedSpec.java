package dev.holdfast.core.guest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** A specification without the {@link Passwords} that were written into it, and the way back. */
public final class MaskedSpec {

    /** Their clients take a password as {@code -pSECRET}. */
    private static final Pattern MYSQL = Pattern.compile("(.*/)?(mysql|mariadb)[\\w-]*");

    private MaskedSpec() {}

    public static GuestSpec of(GuestSpec spec) {
        return of(spec, _ -> Passwords.MASK);
    }

    /** @param standIn gives what is written for a password */
    public static GuestSpec of(GuestSpec spec, UnaryOperator<String> standIn) {
        return changed(spec, (name, text) -> Passwords.masked(name, text, standIn));
    }

    /**
     * Puts the passwords back into the masked texts that were left as they were shown.
     *
     * @param inForce null if there is no such guest
     * @throws InvalidGuestSpec if a mask is left
     */
    public static GuestSpec restored(GuestSpec edited, GuestSpec inForce) {
        Map<List<String>, Set<String>> originals = new HashMap<>();
        if (inForce != null) {
            changed(inForce, (name, text) -> {
                originals.computeIfAbsent(List.of(name, Passwords.masked(name, text, _ -> Passwords.MASK)), _ -> new HashSet<>()).add(text);
                return text;
            });
        }
        return changed(edited, (name, text) -> {
            if (!text.contains(Passwords.MASK)) {
                return text;
            }
            Set<String> fitting = originals.getOrDefault(List.of(name, text), Set.of());
            new Checks().that(fitting.size() == 1, name, Passwords.MASK,
                    "is no password: write the real one, or take the file from 'guest show --with-passwords'").refuseIfAny();
            return fitting.iterator().next();
        });
    }

    /** @param change gets the name that a text stands under, and the text */
    private static GuestSpec changed(GuestSpec spec, BinaryOperator<String> change) {
        Map<String, String> environment = new TreeMap<>(spec.environment());
        environment.replaceAll((name, value) -> change.apply("environment." + name, value));
        return spec.toBuilder()
                .set(GuestSpec::command, changed("command", spec.command(), change))
                .set(GuestSpec::environment, environment)
                .set(GuestSpec::probe, changed(spec.probe(), change))
                .set(GuestSpec::replication, changed(spec.replication(), change))
                .build();
    }

    private static ProbeSpec changed(ProbeSpec probe, BinaryOperator<String> change) {
        return switch (probe) {
            case ProbeSpec.Tcp _, ProbeSpec.Agent _ -> probe;
            case ProbeSpec.Http http ->
                http.with(ProbeSpec.Http::path, change.apply("probe.path", http.path()));
            case ProbeSpec.Sql sql -> sql.toBuilder()
                    .set(ProbeSpec.Sql::url, change.apply("probe.url", sql.url()))
                    .set(ProbeSpec.Sql::password, sql.password() == null ? null : change.apply("probe.password", sql.password()))
                    .build();
            case ProbeSpec.Command command -> ProbeSpec.Command.builder()
                    .set(ProbeSpec.Command::command, changed("probe.command", command.command(), change))
                    .set(ProbeSpec.Command::timing, command.timing())
                    .build();
        };
    }

    private static ReplicationPolicy changed(ReplicationPolicy policy, BinaryOperator<String> change) {
        FreezeHook hook = policy.hook();
        return hook == null ? policy : policy
                .with(ReplicationPolicy::hook, hook.toBuilder()
                        .set(FreezeHook::freeze, changed("replication.freeze", hook.freeze(), change))
                        .set(FreezeHook::thaw, changed("replication.thaw", hook.thaw(), change))
                        .build());
    }

    private static List<String> changed(String field, List<String> command, BinaryOperator<String> change) {
        List<String> changed = new ArrayList<>();
        String name = field;
        for (String argument : command) {
            changed.add(argument.startsWith("-p") && MYSQL.matcher(command.getFirst()).matches()
                    ? "-p" + change.apply(field + ".password", argument.substring(2))
                    : change.apply(name, argument));
            name = argument.startsWith("-") && Passwords.isName(argument) ? argument : field;
        }
        return changed;
    }
}
