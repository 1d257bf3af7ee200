package dev.holdfast.cli;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds a command's name and its cluster's folder among the arguments, before any model of the command line is built. */
@NullMarked
final class CommandWords {
    private static final Set<String> WITH_VALUE = Set.of("-d", "--data", "-o", "--output");

    private CommandWords() {}

    /** The arguments from the command's name on. None if an option comes first that not every command has. */
    static List<String> of(List<String> arguments) {
        int first = 0;
        while (first < arguments.size() && arguments.get(first).startsWith("-")) {
            String option = arguments.get(first);
            int equals = option.indexOf('=');
            if (!WITH_VALUE.contains(equals < 0 ? option : option.substring(0, equals))) {
                return List.of();
            }
            first += equals < 0 ? 2 : 1;
        }
        return arguments.subList(Math.min(first, arguments.size()), arguments.size());
    }

    /** Empty if they name none. */
    static String dataFolder(List<String> arguments) {
        for (int at = 0; at < arguments.size(); at++) {
            String word = arguments.get(at);
            if ((word.equals("-d") || word.equals("--data")) && at + 1 < arguments.size()) {
                return arguments.get(at + 1);
            }
            if (word.startsWith("--data=") || word.startsWith("-d=")) {
                return word.substring(word.indexOf('=') + 1);
            }
        }
        return "";
    }
}
