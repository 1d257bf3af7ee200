package dev.holdfast.operations.security;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.factor.FactorKey;
import dev.holdfast.cluster.factor.FactorUse;
import dev.holdfast.cluster.factor.HeldFactor;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.wire.FactorPeers;
import dev.holdfast.cluster.wire.VoterFactors;
import dev.holdfast.core.node.Majority;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.Person;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.messaging.security.SecondFactors;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives people a second factor, takes it away, and unlocks it. The key goes to the voters, and only its hash to the log. */
public final class PersonalFactors {

    private static final Duration VOTER_WITHIN = Duration.ofSeconds(20);

    private final AccessLog log;

    public PersonalFactors(AccessLog log) {
        this.log = log;
    }

    /** What the voters that answer know together, by id. @param access as the administrator */
    static Map<String, HeldFactor> held(ClusterAccess access) {
        return VoterFactors.merged(exchange(access, List.of()).values());
    }

    private static Map<String, VoterFactors> exchange(ClusterAccess access, List<HeldFactor> factors) {
        return new FactorPeers(new PeerTls(access.credentials()), access.cluster()::addressOf, VOTER_WITHIN)
                .exchange(access.cluster().voters(), factors);
    }

    /** From now on the person needs its codes. @param replace whether one that they have may be given up */
    public FactorKey add(String name, boolean replace) {
        requirePerson(name);
        AccessList list = log.read();
        if (list.factors().of(name).isPresent() && !replace) {
            throw Failure.badInput(name + " has a second factor. Add --replace to make a new one: "
                    + "the present codes and logins then stop working");
        }
        if (list.factors().equals(SecondFactors.NONE)) {
            FactorRequirement.requireAllVoters(log, list);
        }
        FactorKey key = FactorKey.random();
        Set<String> holders = exchange(log.access(), List.of(new HeldFactor(key, list.version(), FactorUse.NONE)))
                .keySet();
        int voters = log.config().voters().size();
        if (!Majority.reached(holders.size(), voters)) {
            throw Failure.noAnswer("only " + holders.size() + " of " + voters + " voters took the key on port "
                    + Ports.REQUESTS + ". Nothing was changed. Check them with './holdfast doctor'");
        }
        SecondFactors.Factor factor = new SecondFactors.Factor(
                key.id(), Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        log.change(name + " has a new second factor", present -> {
            // Voters forget a key that the very next list does not name.
            if (present.version() != list.version()) {
                throw Failure.failed(
                        "another command changed the access list at the same time. Run this command again");
            }
            return present.with(present.factors().with(name, Optional.of(factor)));
        });
        return key;
    }

    /** @return whether the person now lacks one that is required */
    public boolean remove(String name) {
        Role role = requirePerson(name).role();
        log.change(
                name + " has no second factor", list -> list.with(list.factors().with(name, Optional.empty())));
        return log.read().factors().isNeededBy(name, role);
    }

    /** Forgives the wrong codes. The other voters learn it at the next login. */
    public void unlock(String name) {
        requirePerson(name);
        String id = log.read()
                .factors()
                .of(name)
                .orElseThrow(() -> Failure.badInput(name + " has no second factor"))
                .id();
        HeldFactor factor = held(log.access()).get(id);
        if (factor == null
                || exchange(log.access(), List.of(factor.with(factor.use().unlocked())))
                        .isEmpty()) {
            throw Failure.noAnswer("no voter that answers on port " + Ports.REQUESTS + " has the second factor of "
                    + name + ". Check them with './holdfast doctor'");
        }
    }

    private Person requirePerson(String name) {
        if (ClusterSecrets.USERS.contains(name)) {
            throw Failure.badInput("USER '" + name + "': a shared user cannot have a second factor. "
                    + "Add a person with './holdfast security user add'");
        }
        return new People(log).known(name);
    }
}
