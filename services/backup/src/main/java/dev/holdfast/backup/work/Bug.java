package dev.holdfast.backup.work;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Words for an exception that nobody expected. */
public final class Bug {

    private Bug() {}

    /** Without its message, which may hold a secret. */
    public static String describe(Throwable unexpected) {
        String where = Arrays.stream(unexpected.getStackTrace())
                .limit(3)
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return "Unexpected " + unexpected.getClass().getName() + " at " + where + ". Please report this bug.";
    }
}
