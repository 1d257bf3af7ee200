package dev.holdfast.messaging.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** The rules as they stand in infra/acls.yaml. */
class AccessRulesTest {

    private final List<AclBinding> rules = AccessRules.all();

    @Test
    void everyTopicThatARuleNamesExists() {
        Set<String> known = Stream.concat(TopicCatalogue.ALL.stream().map(Topic::name), Stream.of(AccessTopic.NAME))
                .collect(Collectors.toSet());
        assertThat(rules.stream()
                        .filter(rule -> rule.pattern().resourceType() == ResourceType.TOPIC
                                && rule.pattern().patternType() == PatternType.LITERAL
                                && !rule.pattern().name().equals("*"))
                        .map(rule -> rule.pattern().name()))
                .isSubsetOf(known);
    }

    @Test
    void everythingIsGrantedByNameAndNothingToEverybody() {
        assertThat(rules).allSatisfy(rule -> {
            assertThat(rule.entry().permissionType()).isEqualTo(AclPermissionType.ALLOW);
            assertThat(rule.entry().principal()).isIn(
                    "User:heartbeat", "User:recovery", "User:replication", "User:quorum", "User:operator", "User:auditor");
        });
    }

    @Test
    void eachTopicIsWrittenByThoseWhoseItIs() {
        assertThat(writersOf("node.heartbeats")).containsExactly("heartbeat");
        assertThat(writersOf("cluster.settings")).containsExactly("operator");
        assertThat(writersOf("guest.specs")).containsExactly("operator");
        assertThat(writersOf("operator.commands")).containsExactly("operator");
        assertThat(writersOf(AccessTopic.NAME)).isEmpty();
        assertThat(writersOf("guest.reports")).containsExactly("recovery");
        assertThat(writersOf("fence.reports")).containsExactly("recovery");
        assertThat(writersOf("replica.reports")).containsExactly("replication");
        for (String decided : List.of(
                "guest.commands", "fence.commands", "replica.commands", "cluster.events", "cluster.state", "audit.journal",
                "dead.letters")) {
            assertThat(writersOf(decided)).as(decided).containsExactly("quorum");
        }
    }

    @Test
    void anAuditorChangesNothing() {
        assertThat(rules.stream()
                        .filter(rule -> rule.entry().principal().equals("User:auditor"))
                        .map(rule -> rule.entry().operation()))
                .isSubsetOf(AclOperation.READ, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
    }

    private Set<String> writersOf(String topic) {
        return rules.stream()
                .filter(rule -> rule.pattern().resourceType() == ResourceType.TOPIC)
                .filter(rule -> rule.pattern().patternType() == PatternType.LITERAL
                        ? rule.pattern().name().equals(topic) || rule.pattern().name().equals("*")
                        : topic.startsWith(rule.pattern().name()))
                .filter(rule -> Set.of(AclOperation.WRITE, AclOperation.ALL).contains(rule.entry().operation()))
                .map(rule -> rule.entry().principal().substring("User:".length()))
                .collect(Collectors.toSet());
    }
}
