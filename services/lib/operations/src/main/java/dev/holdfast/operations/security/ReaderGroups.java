package dev.holdfast.operations.security;

import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.GroupState;
import org.jspecify.annotations.NullMarked;

/** The consumer groups of people and of the auditor. The groups of the cluster itself are out of reach. */
@NullMarked
public final class ReaderGroups {
    private static final String PREFIX = "auditor-";

    private final ClusterAccess access;

    /** A group is in use while it has members. */
    public record Group(String name, boolean isInUse) {}

    public ReaderGroups(ClusterAccess access) {
        this.access = access;
    }

    public List<Group> list() {
        return Attempt.to(
                        "list the groups",
                        () -> access.admin().listGroups().all().get())
                .stream()
                .filter(group -> group.groupId().startsWith(PREFIX))
                .map(group -> new Group(group.groupId(), !group.groupState().equals(Optional.of(GroupState.EMPTY))))
                .sorted(Comparator.comparing(Group::name))
                .toList();
    }

    /** @throws Failure before it removes any, if one of them is unknown or in use */
    public void remove(List<String> names) {
        List<Group> all = list();
        for (String name : names) {
            if (!all.contains(new Group(name, false))) {
                throw Failure.badInput("--remove '" + name + "': "
                        + (all.contains(new Group(name, true))
                                ? "a client uses this group. Stop that client, or change its password"
                                : "no reader has such a group. List them with './holdfast security groups'"));
            }
        }
        Attempt.to(
                "remove the groups",
                () -> access.admin()
                        .deleteConsumerGroups(Set.copyOf(names))
                        .all()
                        .get());
    }
}
