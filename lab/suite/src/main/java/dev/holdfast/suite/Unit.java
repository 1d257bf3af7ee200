package dev.holdfast.suite;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One resumable piece of the suite.
 *
 * @param command for bash, in the root of the checkout
 * @param covers a pass holds until one of these paths changes
 * @param unavailable matches the reasons of skips for things that cannot be had here
 */
record Unit(String name, Duration limit, String command, List<String> covers, Optional<Pattern> unavailable) {

    Unit {
        covers = List.copyOf(covers);
    }
}
