package dev.holdfast.node.requests;

import dev.holdfast.alerts.LoginAlerts;
import dev.holdfast.cluster.factor.CodeCheck;
import dev.holdfast.cluster.factor.FactorFile;
import dev.holdfast.cluster.factor.FactorUse;
import dev.holdfast.cluster.factor.HeldFactor;
import dev.holdfast.cluster.factor.Ticket;
import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.cluster.wire.Inquiry;
import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.VoterFactors;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Person;
import dev.holdfast.messaging.security.SecondFactors;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks codes and tickets on one voter, without the log.
 *
 * <p>Before it judges a code, it merges what the other voters know. It then notes the result and tells them. A code that
 * one of them has seen in the meantime is refused, so of two logins with one code at most one succeeds.
 */
final class CodeGate {

    private static final Logger LOG = LoggerFactory.getLogger(CodeGate.class);
    private static final String LOG_IN = "Run './holdfast login', or log in to the console again";
    private static final String NO_KEY = "it does not have the key of this second factor";
    private static final String USED = "This code, or a later one, was used already. Wait for the next code.";

    private final String node;
    private final List<String> others;
    private final Exchange exchange;
    private final FactorFile file;
    private final InstantSource clock;
    private final BiConsumer<LoginAlerts.Sign, String> signs;

    /** As {@link dev.holdfast.cluster.wire.FactorPeers#exchange}. */
    interface Exchange {
        Map<String, VoterFactors> with(Collection<String> voters, List<HeldFactor> factors);
    }

    CodeGate(
            String node,
            List<String> others,
            Exchange exchange,
            FactorFile file,
            InstantSource clock,
            BiConsumer<LoginAlerts.Sign, String> signs) {
        this.signs = signs;
        this.node = node;
        this.others = List.copyOf(others);
        this.exchange = exchange;
        this.file = file;
        this.clock = clock;
    }

    Admission logIn(AccessList list, Inquiry.CodeLogin login) {
        String name = login.user();
        Person person = list.people().get(name);
        if (person == null || !person.hasPassword(login.password())) {
            return new Admission.WrongPassword();
        }
        if (!list.factors().isNeededBy(name, person.role())) {
            return new Admission.NotNeeded();
        }
        Optional<SecondFactors.Factor> factor = list.factors().of(name);
        if (factor.isEmpty()) {
            return new Admission.Refused("You need a second factor, and have none. " + askFor(name) + ".");
        }
        try {
            return check(name, person, factor.get().id(), login.code());
        } catch (IOException unwritable) {
            LOG.error("a code of {} cannot be noted: {}", name, unwritable.toString());
            return new Admission.Unknown("it cannot note the code on its disk");
        }
    }

    private Admission check(String name, Person person, String id, String code) throws IOException {
        Map<String, VoterFactors> peers = code.isBlank() ? Map.of() : gather(Set.of(id));
        List<Instant> clocks = Stream.concat(
                        Stream.of(clock.instant()), peers.values().stream().map(VoterFactors::clock))
                .toList();
        int recoveryCodes =
                file.find(id).map(before -> before.use().recoveryCodesLeft()).orElse(0);
        Optional<CodeCheck> checked = file.check(id, code, clocks);
        Optional<HeldFactor> held = file.find(id);
        if (checked.isEmpty() || held.isEmpty()) {
            return new Admission.Unknown(NO_KEY);
        }
        CodeCheck check = checked.get();
        if (check.result() == CodeCheck.Result.WRONG && check.next().isLocked()) {
            signs.accept(LoginAlerts.Sign.FACTOR_LOCKED, name);
        } else if (check.result() == CodeCheck.Result.ACCEPTED && check.next().recoveryCodesLeft() < recoveryCodes) {
            signs.accept(LoginAlerts.Sign.RECOVERY_CODE, name);
        }
        HeldFactor theirs = VoterFactors.merged(
                        exchange.with(peers.keySet(), List.of(held.get())).values())
                .get(id);
        if (check.result() != CodeCheck.Result.ACCEPTED) {
            return new Admission.Refused(refusal(name, check));
        }
        if (theirs != null && CodeCheck.of(theirs, code, clocks).result() != CodeCheck.Result.ACCEPTED) {
            return new Admission.Refused(USED);
        }
        return new Admission.Granted(
                Ticket.issue(held.get().key(), person, check.clock()),
                id,
                check.clock().plus(Ticket.LIFETIME),
                check.next().recoveryCodesLeft());
    }

    private String refusal(String name, CodeCheck check) {
        String locked =
                "The second factor is locked after " + FactorUse.MOST_WRONG + " wrong codes. Use a recovery code, "
                        + "or ask the administrator to run './holdfast security user factor " + name + " --unlock'.";
        return switch (check.result()) {
            case LOCKED -> locked;
            case WRONG ->
                "Wrong code. " + clockShows() + ": compare it with the clock of your phone. "
                        + (check.next().isLocked()
                                ? locked
                                : "Tries left: "
                                        + (FactorUse.MOST_WRONG - check.next().wrong()) + ".");
            case USED, ACCEPTED -> USED;
            case NO_CODE -> "Enter the 6 digits from your authenticator app, or a recovery code.";
        };
    }

    /** Why this person's request is not taken with that ticket; empty if it is. */
    Optional<Outcome> refusal(AccessList list, String name, String ticket) {
        Person person = list.people().get(name);
        if (!list.factors().isNeededBy(name, person.role())) {
            return Optional.empty();
        }
        Optional<SecondFactors.Factor> factor = list.factors().of(name);
        if (factor.isEmpty()) {
            return Optional.of(new Outcome.Refused(name + " needs a second factor, and has none. " + askFor(name)));
        }
        if (ticket.isEmpty()) {
            return Optional.of(new Outcome.Refused(name + " needs a code of the second factor. " + LOG_IN));
        }
        Optional<HeldFactor> held = file.find(factor.get().id());
        if (held.isEmpty()) {
            return Optional.of(new Outcome.Unknown(NO_KEY));
        }
        Optional<Instant> issued = Ticket.issuedAt(ticket, held.get().key(), person);
        if (issued.isEmpty()) {
            return Optional.of(new Outcome.Refused(
                    "the ticket of " + name + " is not for the present password and second factor. " + LOG_IN));
        }
        return issued.filter(at -> !Ticket.lasts(at, clock.instant()))
                .map(at -> new Outcome.OutOfTime("the login of " + name + " lasts from " + at + " to "
                        + at.plus(Ticket.LIFETIME) + ". " + clockShows() + ". " + LOG_IN));
    }

    /** For a voter or the administrator. */
    VoterFactors exchange(List<HeldFactor> factors) throws IOException {
        return new VoterFactors(clock.instant(), file.merge(factors));
    }

    /**
     * Forgets removed factors, and fetches those that are missing, as on a new machine.
     *
     * @param isBehind whether codes may have been used while this voter was away
     * @return whether that is still so
     */
    boolean catchUp(AccessList list, boolean isBehind) throws IOException {
        file.retain(list);
        Set<String> wanted = list.factors().ids().stream()
                .filter(id -> isBehind || file.find(id).isEmpty())
                .collect(Collectors.toSet());
        return !wanted.isEmpty() && gather(wanted).isEmpty();
    }

    /** Only those: another voter's login that is under way would find its own code here, and take it for used. */
    private Map<String, VoterFactors> gather(Set<String> ids) throws IOException {
        Map<String, VoterFactors> peers = exchange.with(others, List.of());
        Map<String, HeldFactor> theirs = VoterFactors.merged(peers.values());
        file.merge(ids.stream().map(theirs::get).filter(Objects::nonNull).toList());
        return peers;
    }

    private String clockShows() {
        return "The clock of node " + node + " shows " + clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private static String askFor(String name) {
        return "Ask the administrator to run './holdfast security user factor " + name + "'";
    }
}
