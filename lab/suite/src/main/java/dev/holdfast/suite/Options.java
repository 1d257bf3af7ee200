package dev.holdfast.suite;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The command line of {@code infra/ci/suite}. */
final class Options {

    static final String USAGE = """
            usage: infra/ci/suite --for 60m                 run what is due, for about that long
                   infra/ci/suite --changed [--since C]     run what is due of all that the change since commit C touches
                   infra/ci/suite UNIT...                   run these units, due or not
                   infra/ci/suite --status [--since C]      say what has passed; exit code 0 only if all have
                   infra/ci/suite --cause UNIT TEXT         name the cause of a unit's failure
                   infra/ci/suite --plan                    check the gate's budget, and that no long test is left out
                   infra/ci/suite --gate                    run the gate's long tests, after mvn verify
                   infra/ci/suite --record                  write the seconds of the last .ci/run into gate.txt

              --since C    with --status or --for, a pass counts if it is at or after commit C;
                           with --changed, the default is where the work that is not pushed begins
              --dry-run    list the units that would run
              --no-build   run what is built

            docs/testing.md explains the rest.""";

    /** What is asked for. */
    enum Action {
        HELP,
        RUN,
        STATUS,
        CAUSE,
        PLAN,
        GATE,
        RECORD
    }

    Action action = Action.RUN;
    Optional<Duration> time = Optional.empty();
    Optional<String> since = Optional.empty();
    boolean changed;
    boolean dryRun;
    boolean build = true;
    final List<String> words = new ArrayList<>();

    Options(List<String> arguments) {
        Deque<String> rest = new ArrayDeque<>(arguments);
        while (!rest.isEmpty()) {
            take(rest.pop(), rest);
        }
        if (action == Action.RUN && time.isEmpty() && !changed && words.isEmpty()) {
            throw new BadInput("say what to run.\n" + USAGE);
        }
    }

    private void take(String argument, Deque<String> rest) {
        switch (argument) {
            case "--help", "-h" -> action = Action.HELP;
            case "--status" -> action = Action.STATUS;
            case "--cause" -> action = Action.CAUSE;
            case "--plan" -> action = Action.PLAN;
            case "--gate" -> action = Action.GATE;
            case "--record" -> action = Action.RECORD;
            case "--changed" -> changed = true;
            case "--dry-run" -> dryRun = true;
            case "--no-build" -> build = false;
            case "--since" -> since = Optional.of(value(argument, rest));
            case "--for" -> {
                String text = value(argument, rest);
                time = Optional.of(Durations.parse(text)
                        .orElseThrow(() -> new BadInput("--for is '" + text + "'; " + Durations.EXAMPLES)));
            }
            default -> {
                if (argument.startsWith("-")) {
                    throw new BadInput("unknown option " + argument + "; --help lists them");
                }
                words.add(argument);
            }
        }
    }

    private static String value(String option, Deque<String> rest) {
        if (rest.isEmpty()) {
            throw new BadInput(option + " needs a value");
        }
        return rest.pop();
    }
}
