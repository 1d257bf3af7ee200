package dev.holdfast.operations.security;

import dev.holdfast.cluster.factor.FactorUse;
import dev.holdfast.cluster.factor.HeldFactor;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.messaging.security.SecondFactors;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Who may change the cluster, and with what, as the log, the brokers and the voters say it now.
 *
 * @param required whether the switch is on
 * @param gaps why a password alone may be enough although it is; empty if it is enforced
 * @param programs by name; they need no second factor
 */
public record UserReport(List<Row> rows, boolean required, List<String> gaps, Map<String, Program> programs) {

    /**
     * One user.
     *
     * @param use empty unless the administrator asks, and a voter answers
     */
    public record Row(People.User user, Optional<SecondFactors.Factor> factor, Optional<FactorUse> use) {}

    /** @param administrator opens an access as the administrator, if this folder may */
    public static UserReport of(ClusterAccess access, Optional<Supplier<ClusterAccess>> administrator) {
        AccessList list = AccessLog.inForce(access);
        Map<String, HeldFactor> held = administrator
                .filter(_ -> !list.factors().people().isEmpty())
                .map(UserReport::held)
                .orElse(Map.of());
        Stream<People.User> programs = list.programs().entrySet().stream()
                .map(each -> new People.User(each.getKey(), each.getValue().role(), false));
        List<Row> rows = Stream.concat(People.list(access).stream(), programs)
                .map(user -> {
                    Optional<SecondFactors.Factor> factor = list.factors().of(user.name());
                    return new Row(
                            user,
                            factor,
                            factor.map(each -> held.get(each.id())).map(HeldFactor::use));
                })
                .toList();
        List<String> gaps = new ArrayList<>();
        if (list.factors().required()) {
            gaps.addAll(FactorRequirement.gaps(access, new SettingsReader(access).inForce(), list));
            if (Attempt.to("ask for the access rules", () -> AccessRules.mayOperatorWrite(access.admin()))) {
                gaps.add("operator may still write: run './holdfast security factor required'");
            }
        }
        return new UserReport(rows, list.factors().required(), gaps, list.programs());
    }

    private static Map<String, HeldFactor> held(Supplier<ClusterAccess> administrator) {
        try (ClusterAccess access = administrator.get()) {
            return PersonalFactors.held(access);
        }
    }

    public boolean isEnforced() {
        return required && gaps.isEmpty();
    }
}
