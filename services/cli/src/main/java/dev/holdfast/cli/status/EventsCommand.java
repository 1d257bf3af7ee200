package dev.holdfast.cli.status;

import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cli.verb.Wide;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.overview.EventFilter;
import dev.holdfast.view.overview.EventPrinter;
import dev.holdfast.view.overview.PlainEvents;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The timeline. */
@Command(
        name = "events",
        description = "Show requests and decisions, oldest first.",
        footer = {
            "  ./holdfast events --follow             watch new events",
            "  ./holdfast events --guest shop-db --since 10m",
            "  ./holdfast events -o json --all | jq 'select(.rule==\"R6_SILENCE\")'",
        })
public final class EventsCommand extends Verb implements TopCommand {

    private static final Duration POLL = Duration.ofMillis(500);

    @Option(names = {"-f", "--follow"}, description = "Keep showing new events until Ctrl-C.")
    private boolean follow;

    @Option(names = "--guest", paramLabel = "GUEST", description = "Show only events of this guest.")
    private String guest;

    @Option(names = "--node", paramLabel = "NODE", description = "Show only events of this node.")
    private String node;

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            description = "Show only events since WHEN: a duration before now (10m) or a time (2026-11-23T10:00:00Z).")
    private String since;

    @Option(names = "--last", paramLabel = "N", description = "Show only the last N lines. Default: 50; all with --since")
    private Integer last;

    @Option(names = "--all", description = "Show all events since the cluster was created.")
    private boolean all;

    @Mixin
    private Wide wide;

    @Override
    public Integer call() {
        if (last != null && last < 0) {
            throw Failure.badInput("--last " + last + ": must be 0 or more");
        }
        Instant from = since == null ? Instant.MIN : Since.parse("--since", since, Instant.now());
        try (ClusterAccess access = access();
                Timeline timeline = follow ? Timeline.following(access, Long.MAX_VALUE) : Timeline.fromLast(access, Long.MAX_VALUE)) {
            EventPrinter printer = new EventPrinter(screen());
            List<Occurrence> read = timeline.readToEnd();
            Aliases aliases = Aliases.of(read.stream()
                    .flatMap(each -> each instanceof Occurrence.Decided decided ? Stream.of(decided.decision()) : Stream.empty())
                    .sorted(Comparator.comparingLong(Decision::sequence))
                    .toList());
            Predicate<Occurrence> filter = new EventFilter(guest, node, from).acrossRenames(aliases, read);
            boolean isWide = wide.isOn(caller(), screen());
            PlainEvents plain = new PlainEvents();
            Function<Occurrence, Stream<Runnable>> lines = each -> isWide
                    ? Stream.of(() -> printer.print(each))
                    : plain.next(each).stream().map(summary -> () -> printer.printPlain(each, summary));
            List<Runnable> past = read.stream().filter(filter).flatMap(lines).toList();
            past.subList(Math.max(0, past.size() - limit()), past.size()).forEach(Runnable::run);
            while (follow) {
                timeline.poll(POLL).stream().filter(filter).flatMap(lines).forEach(Runnable::run);
            }
            return ExitCode.OK;
        }
    }

    private int limit() {
        if (last != null) {
            return last;
        }
        return all || since != null ? Integer.MAX_VALUE : 50;
    }
}
