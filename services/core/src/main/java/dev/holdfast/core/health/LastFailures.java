package dev.holdfast.core.health;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.Ending;
import dev.holdfast.core.event.GuestEvent.RunnerDischarged;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.health.HealthFacts.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Why each guest failed last, in the words of its node; forgotten once it answers. */
public final class LastFailures {

    /** What the node's report begins with, and is said beside it anyway. */
    private static final Pattern WHERE = Pattern.compile("^\\S+ (did not start|ended by itself) on \\S+ under epoch \\d+: ");

    private final Map<String, Failed> byGuest = new HashMap<>();
    private final Map<String, Long> started = new HashMap<>();

    private record Failed(long epoch, Failure failure) {}

    /** To be told of each event, the oldest first. */
    public void see(Event event) {
        switch (event) {
            case GuestEvent.StartConfirmed runs -> started.put(runs.guest(), runs.runner().epoch());
            case GuestEvent.GuestAnswering answers -> byGuest.remove(answers.guest());
            case GuestEvent.GuestUnanswering silent -> byGuest.put(
                    silent.guest(), new Failed(silent.epoch(), new Failure(silent.node(), silent.detail(), true)));
            case StorageEvent.GuestRenamed renamed -> {
                Optional.ofNullable(byGuest.remove(renamed.from())).ifPresent(failed -> byGuest.put(renamed.guest(), failed));
                started.remove(renamed.from());
            }
            case GuestEvent.GuestRemoved removed -> {
                byGuest.remove(removed.guest());
                started.remove(removed.guest());
            }
            case RunnerDischarged over -> {
                Failed before = byGuest.get(over.guest());
                // That it was ended because it did not answer says less than what it did not answer to.
                boolean isKnown = before != null && before.epoch() == over.runner().epoch();
                // The old process of a live migration ends after the new one has started.
                boolean hasMigrated = started.getOrDefault(over.guest(), 0L) > over.runner().epoch();
                if (!isKnown && !hasMigrated && (over.ending() == Ending.FAILED || over.ending() == Ending.REFUSED)) {
                    boolean ran = Long.valueOf(over.runner().epoch()).equals(started.get(over.guest()));
                    byGuest.put(over.guest(), new Failed(
                            over.runner().epoch(), new Failure(over.runner().node(), words(over), ran)));
                }
            }
            default -> { }
        }
    }

    private static String words(RunnerDischarged over) {
        String said = WHERE.matcher(over.proof()).replaceFirst(
                found -> found.group(1).equals("ended by itself") ? "it ended by itself, " : "");
        return over.ending() == Ending.FAILED && said.endsWith("exit code 0")
                ? said + ": have its program stay in the foreground"
                : said;
    }

    /** Per guest that failed and has not answered since. */
    public Map<String, Failure> all() {
        Map<String, Failure> all = new HashMap<>();
        byGuest.forEach((guest, failed) -> all.put(guest, failed.failure()));
        return all;
    }
}
