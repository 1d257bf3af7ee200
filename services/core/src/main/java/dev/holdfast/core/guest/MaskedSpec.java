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
        return new GuestSpec(
                spec.name(), changed("command", spec.command(), change), environment, spec.volume(), spec.address(), spec.port(),
                changed(spec.probe(), change), spec.restart(), changed(spec.replication(), change), spec.maxDataLoss(),
                spec.requestedState(), spec.nodes(), spec.stopGrace(), spec.drill(), spec.network(), spec.runAs(), spec.limits(),
                spec.machine(), spec.backup(), spec.storedAs());
    }

    private static ProbeSpec changed(ProbeSpec probe, BinaryOperator<String> change) {
        return switch (probe) {
            case ProbeSpec.Tcp _, ProbeSpec.Agent _ -> probe;
            case ProbeSpec.Http http ->
                new ProbeSpec.Http(change.apply("probe.path", http.path()), http.leastStatus(), http.mostStatus(), http.timing());
            case ProbeSpec.Sql sql -> new ProbeSpec.Sql(change.apply("probe.url", sql.url()), sql.user(),
                    sql.password() == null ? null : change.apply("probe.password", sql.password()), sql.query(), sql.timing());
            case ProbeSpec.Command command -> new ProbeSpec.Command(changed("probe.command", command.command(), change), command.timing());
        };
    }

    private static ReplicationPolicy changed(ReplicationPolicy policy, BinaryOperator<String> change) {
        FreezeHook hook = policy.hook();
        return hook == null ? policy : new ReplicationPolicy(
                policy.interval(), policy.maxPause(), policy.keep(), policy.keepTargets(), policy.keepDivergent(),
                new FreezeHook(changed("replication.freeze", hook.freeze(), change), changed("replication.thaw", hook.thaw(), change),
                        hook.timeout(), hook.onFailure()),
                policy.targets());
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
