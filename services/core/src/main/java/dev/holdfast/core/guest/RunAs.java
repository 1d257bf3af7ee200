package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.util.regex.Pattern;

/**
 * The account that a guest's processes run as, by name or number. Which number a name stands for is each node's to say.
 *
 * @param user  1 to 32 characters
 * @param group {@code null} means the user's own group and all that the user is a member of
 */
public record RunAs(String user, String group) implements Buildable<RunAs> {

    /** What useradd(8) accepts, and plain numbers. */
    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_-]{0,30}[$]?|[0-9]{1,10}");

    public RunAs {
        new Checks()
                .that(user != null && NAME.matcher(user).matches(), "user", user,
                        "must be the name or number of an account on every node that may run it, for example postgres")
                .that(group == null || NAME.matcher(group).matches(), "group", group,
                        "must be the name or number of a group on every node that may run it")
                .refuseIfAny();
    }

    public static RecordBuilder<RunAs> builder() {
        return RecordBuilder.of(RunAs.class);
    }
}
