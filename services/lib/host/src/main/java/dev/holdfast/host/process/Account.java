package dev.holdfast.host.process;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Whom a process runs as, in the kernel's numbers.
 *
 * @param user number of the user
 * @param group number of its group
 * @param groups numbers of the further groups that it is a member of; may name {@code group} again
 */
public record Account(long user, long group, List<Long> groups) {

    /** The greatest number of a user or a group; the next one means "no change" to the kernel. */
    public static final long GREATEST = 0xffff_fffeL;

    /** What Linux takes (NGROUPS_MAX). */
    private static final int MOST_GROUPS = 65_536;

    public Account {
        groups = List.copyOf(groups);
        requireNumber("user", user);
        requireNumber("group", group);
        groups.forEach(each -> requireNumber("groups", each));
        if (groups.size() > MOST_GROUPS) {
            throw new IllegalArgumentException("groups: " + groups.size() + " are more than " + MOST_GROUPS);
        }
    }

    /** The options with which setpriv(1) changes to it. */
    public List<String> options() {
        List<String> options = new ArrayList<>(
                List.of("--reuid", Long.toString(user), "--regid", Long.toString(group), "--inh-caps", "-all"));
        if (groups.isEmpty()) {
            options.add("--clear-groups");
        } else {
            options.add("--groups");
            options.add(groups.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        return options;
    }

    private static void requireNumber(String field, long number) {
        if (number < 0 || number > GREATEST) {
            throw new IllegalArgumentException(field + ": " + number + " is not within 0 to " + GREATEST);
        }
    }
}
