package dev.holdfast.messaging.security;

import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlSection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Who may do what on the brokers: infra/acls.yaml, in which every right is named that anybody but the brokers themselves and
 * the administrator has.
 */
public final class AccessRules {

    private static final String RESOURCE = "/acls.yaml";
    private static final String ANY_HOST = "*";
    private static final String AUDITOR = "User:auditor";
    private static final String OPERATOR = "operator";

    private AccessRules() {}

    /** All rules. */
    public static List<AclBinding> all() {
        List<AclBinding> rules = new ArrayList<>();
        YamlSection file = load();
        file.names().forEach(principal -> file.textsByName(principal).forEach((resource, operations) -> {
            ResourcePattern pattern = pattern(resource);
            for (String operation : operations.split(", *")) {
                rules.add(new AclBinding(pattern, new AccessControlEntry(
                        "User:" + principal, ANY_HOST, AclOperation.valueOf(operation.toUpperCase(Locale.ROOT)),
                        AclPermissionType.ALLOW)));
            }
        }));
        return rules;
    }

    /** Those of a person, whatever the role: an auditor's. Requests go to a node, which knows the role. */
    public static List<AclBinding> ofPerson(String name) {
        return all().stream()
                .filter(rule -> rule.entry().principal().equals(AUDITOR))
                .map(rule -> grantedTo("User:" + name, rule))
                .toList();
    }

    /** Those of a program. It cannot read the other topics, because specifications may hold passwords. */
    public static List<AclBinding> ofProgram(String name, Program program) {
        String principal = "User:" + program.principal(name);
        return List.of(
                rule(principal, "topic " + GatewayTopics.FEED, AclOperation.READ),
                rule(principal, "topic " + GatewayTopics.requestsOf(name), AclOperation.WRITE),
                rule(principal, "group " + Program.PRINCIPAL_PREFIX + name, AclOperation.READ),
                rule(principal, "group connect-" + name, AclOperation.READ));
    }

    private static AclBinding rule(String principal, String resource, AclOperation operation) {
        return new AclBinding(pattern(resource), new AccessControlEntry(principal, ANY_HOST, operation, AclPermissionType.ALLOW));
    }

    /** The shared operator has no second factor. Where one is required, it is an auditor. */
    public static List<AclBinding> under(SecondFactors factors) {
        List<AclBinding> rules = all();
        if (factors.required()) {
            rules.removeIf(AccessRules::isOfOperator);
            rules.addAll(ofPerson(OPERATOR));
        }
        return rules;
    }

    /** Whether the brokers let the shared operator write. Any one broker answers this, also without a quorum. */
    public static boolean mayOperatorWrite(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .anyMatch(rule -> isOfOperator(rule) && rule.entry().operation() == AclOperation.WRITE);
    }

    private static boolean isOfOperator(AclBinding rule) {
        return rule.entry().principal().equals("User:" + OPERATOR);
    }

    private static AclBinding grantedTo(String principal, AclBinding rule) {
        AccessControlEntry entry = rule.entry();
        return new AclBinding(
                rule.pattern(), new AccessControlEntry(principal, entry.host(), entry.operation(), entry.permissionType()));
    }

    /**
     * Makes the brokers judge by these rules, those of people and programs, and no other.
     *
     * @return how many rules there are
     * @throws ExecutionException with Kafka's reason
     */
    public static int apply(Admin admin, AccessList list) throws ExecutionException, InterruptedException {
        List<AclBinding> wanted = under(list.factors());
        list.programs().forEach((name, program) -> wanted.addAll(ofProgram(name, program)));
        Collection<AclBinding> present = admin.describeAcls(AclBindingFilter.ANY).values().get();
        admin.createAcls(wanted.stream().filter(rule -> !present.contains(rule)).toList()).all().get();
        admin.deleteAcls(present.stream()
                        .filter(rule -> !wanted.contains(rule) && (isOfOperator(rule) || !wanted.contains(grantedTo(AUDITOR, rule))))
                        .map(AclBinding::toFilter)
                        .toList())
                .all()
                .get();
        return wanted.size();
    }

    /** Written {@code topic guest.specs} or, for all names that begin so, {@code topic holdfast-*}. */
    private static ResourcePattern pattern(String written) {
        String[] words = written.split(" ", 2);
        ResourceType type = ResourceType.valueOf(words[0].toUpperCase(Locale.ROOT));
        if (type == ResourceType.CLUSTER) {
            return new ResourcePattern(type, "kafka-cluster", PatternType.LITERAL);
        }
        String name = words[1];
        return name.length() > 1 && name.endsWith("*")
                ? new ResourcePattern(type, name.substring(0, name.length() - 1), PatternType.PREFIXED)
                : new ResourcePattern(type, name, PatternType.LITERAL);
    }

    private static YamlSection load() {
        try (InputStream resource = AccessRules.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException("acls.yaml is missing from this build: build it with the infra/ folder");
            }
            Problems problems = new Problems("acls.yaml").throwing(problem -> new IllegalStateException(problem.toString()));
            return YamlDocument.parse(new String(resource.readAllBytes(), StandardCharsets.UTF_8), "infra/acls.yaml", problems)
                    .orElseThrow();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read acls.yaml", unreadable);
        }
    }
}
