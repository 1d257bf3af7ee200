package dev.holdfast.host.process;

import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.core.guest.Violation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Which numbers the names of an account stand for on this node, wherever it keeps its accounts (nsswitch.conf(5)). */
public final class AccountLookup {

    /** A directory service that does not answer must not hold up a start for ever. */
    private static final int LONGEST_SECONDS = 10;

    private static final int NOT_FOUND = 2;
    private static final int NUMBER = 2;
    private static final int GROUP_OF_USER = 3;
    private static final int HOME = 5;

    private AccountLookup() {}

    /**
     * The account's numbers here. A number needs no entry; without one, its group has the same number.
     *
     * @throws InvalidGuestSpec if this node has no such name
     * @throws IOException if this node cannot say
     */
    public static Account of(RunAs account) throws IOException {
        Optional<String[]> entry = entry("passwd", account.user());
        long user = number("user", account.user(), entry);
        if (account.group() != null) {
            return new Account(user, number("group", account.group(), entry("group", account.group())), List.of());
        }
        if (entry.isEmpty()) {
            return new Account(user, user, List.of());
        }
        String groups = ask("id", "-G", "--", entry.get()[0])
                .orElseThrow(() -> new IOException("'id -G " + entry.get()[0] + "' found no groups"));
        return new Account(
                user,
                Long.parseLong(entry.get()[GROUP_OF_USER]),
                Stream.of(groups.split(" ")).map(Long::valueOf).toList());
    }

    /** What login(1) would tell a program of its user. */
    public static Map<String, String> environment(RunAs account) throws IOException {
        Optional<String[]> entry = entry("passwd", account.user());
        String name = entry.map(fields -> fields[0]).orElse(account.user());
        return Map.of("USER", name, "LOGNAME", name, "HOME", entry.map(fields -> fields[HOME]).orElse("/"));
    }

    private static long number(String field, String value, Optional<String[]> entry) {
        if (entry.isPresent()) {
            return Long.parseLong(entry.get()[NUMBER]);
        }
        if (!Character.isDigit(value.charAt(0))) {
            throw invalid(field, value, "does not exist on this node: create it, on every node with the same number");
        }
        long number = Long.parseLong(value);
        if (number > Account.GREATEST) {
            throw invalid(field, value, "must be a number up to " + Account.GREATEST);
        }
        return number;
    }

    private static InvalidGuestSpec invalid(String field, String value, String rule) {
        return new InvalidGuestSpec(List.of(new Violation(field, value, rule)));
    }

    private static Optional<String[]> entry(String database, String key) throws IOException {
        return ask("getent", database, key).map(line -> line.split(":", -1));
    }

    /** The first line that it says; empty if it found nothing. */
    private static Optional<String> ask(String... command) throws IOException {
        String said = String.join(" ", command);
        Command.Result answer = Command.of(command).within(Duration.ofSeconds(LONGEST_SECONDS)).run();
        if (answer.timedOut()) {
            throw new IOException("'" + said + "' did not answer within " + LONGEST_SECONDS
                    + " s: check the services listed in /etc/nsswitch.conf");
        }
        if (answer.status() == NOT_FOUND) {
            return Optional.empty();
        }
        if (!answer.succeeded()) {
            throw new IOException("'" + said + "' ended with status " + answer.status());
        }
        return answer.output().lines().findFirst();
    }
}
