package dev.holdfast.operations.security;

import dev.holdfast.cluster.factor.HeldFactor;
import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.messaging.security.SecondFactors;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.AccessReports;
import dev.holdfast.view.read.ClusterAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The switch that requires a second factor of everybody who may change something, and closes the shared operator. */
public final class FactorRequirement {

    private final AccessLog log;

    public FactorRequirement(AccessLog log) {
        this.log = log;
    }

    /** May be repeated. @param force also if that shuts people out */
    public void require(boolean force) {
        AccessList list = log.read();
        if (!list.factors().required()) {
            requireAllVoters(log, list);
            List<String> losses = losses(list, PersonalFactors.held(log.access()));
            if (!losses.isEmpty() && !force) {
                throw Failure.failed("nothing was changed, because " + String.join("; ", losses)
                        + ". Give each person a factor with './holdfast security user factor USER', and let them log in "
                        + "once. Or add --force: root on a voter can always go on");
            }
            losses.forEach(log::say);
        }
        set(true, "a second factor is required");
        requireAllVoters(log, log.read());
    }

    /** People who have a factor still need it. */
    public void makeOptional() {
        set(false, "a second factor is optional");
    }

    private void set(boolean required, String change) {
        log.change(change, list -> list.with(list.factors().withRequired(required)));
        AccessList changed = log.read();
        Attempt.to(
                "change the rights of operator (run this command again)",
                () -> AccessRules.apply(log.access().admin(), changed));
    }

    /** Who could change nothing any more. */
    static List<String> losses(AccessList list, Map<String, HeldFactor> held) {
        List<String> losses = new ArrayList<>();
        list.people().forEach((name, person) -> {
            Optional<SecondFactors.Factor> factor = list.factors().of(name);
            boolean isProven = factor.map(each -> held.get(each.id()))
                    .filter(each -> each.use().isProven())
                    .isPresent();
            if (person.role() != Role.LOOK && !isProven) {
                losses.add(name + (factor.isEmpty() ? " has no second factor" : " has not logged in with a code yet"));
            }
        });
        if (list.people().values().stream().noneMatch(person -> person.role() == Role.ADMINISTRATE)) {
            losses.add("no person has the role administrate, so nobody could administrate in the console");
        }
        return losses;
    }

    /** One voter that does not ask for codes would take orders by a password alone. */
    static void requireAllVoters(AccessLog log, AccessList list) {
        List<String> gaps = gaps(log.access(), log.settings(), list);
        if (!gaps.isEmpty()) {
            throw Failure.failed("not every voter would ask for codes: " + String.join("; ", gaps)
                    + ". Make sure that every voter is on and runs this release, then run the command again");
        }
    }

    /** The voters of which it is not known that they follow this list. */
    static List<String> gaps(ClusterAccess access, ClusterSettings settings, AccessList list) {
        List<String> voters = AccessLog.admitted(settings, list).keySet().stream()
                .filter(settings.voters()::contains)
                .toList();
        Map<String, AccessReport> reports = new TreeMap<>();
        // A busy node misses a question now and then.
        for (int round = 0; round < 3 && !gapsIn(voters, reports, list).isEmpty(); round++) {
            reports.putAll(AccessReports.of(access.cluster(), voters));
        }
        return gapsIn(voters, reports, list);
    }

    static List<String> gapsIn(List<String> voters, Map<String, AccessReport> reports, AccessList list) {
        List<String> gaps = new ArrayList<>();
        for (String voter : voters) {
            AccessReport report = reports.get(voter);
            if (report == null) {
                gaps.add(voter + " does not answer");
            } else if (!report.checksCodes()) {
                gaps.add(voter + " runs a release without second factors");
            } else if (report.version() < list.version()) {
                gaps.add(voter + " does not have access list " + list.version() + " yet");
            }
        }
        return gaps;
    }
}
