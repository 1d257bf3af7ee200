package dev.holdfast.cli.audit;

import dev.holdfast.audit.history.History;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.timeline.Lanes.Mark;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.timeline.Picture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What happened, as a list or as a picture. */
@Command(
        name = "timeline",
        description = {
            "Show the cluster's decisions as a list or as a picture.",
            "The picture has one lane for each node and guest. Without --from or --all it shows about the last hour of a "
                    + "cluster, or all of a file.",
        },
        footer = {
            "  ./holdfast timeline --from 1h",
            "  ./holdfast timeline --from 1h --guest shop-db --html incident.html",
            "  ./holdfast timeline --file incident.journal --svg incident.svg",
        })
public final class TimelineCommand extends JournalVerb implements TopCommand {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

    @Option(names = "--from", paramLabel = "WHEN", description = "Start at this time, or this long ago (1h).")
    private String from;

    @Option(names = "--to", paramLabel = "WHEN", description = "End at this time, or this long ago (1h).")
    private String to;

    @Option(names = "--all", description = "Read the whole journal. This takes longer the older the cluster is.")
    private boolean all;

    @Option(names = "--guest", paramLabel = "GUEST", description = "Show only this guest. Repeatable. Default: all")
    private List<String> guests = List.of();

    @Option(names = "--node", paramLabel = "NODE", description = "Show only this node. Repeatable. Default: all")
    private List<String> nodes = List.of();

    @Option(names = "--svg", paramLabel = "FILE", description = "Write a picture to this file.")
    private Path svg;

    @Option(names = "--html", paramLabel = "FILE", description = "Write a page with the picture and the list to this file.")
    private Path html;

    @Override
    public Integer call() {
        Instant now = Instant.now();
        Instant begin = from == null ? Instant.EPOCH : Since.parse("--from", from, now);
        Instant end = to == null ? Instant.MAX : Since.parse("--to", to, now);
        if (end.isBefore(begin)) {
            throw Failure.badInput("--to " + to + " is before --from " + from);
        }
        if (all && from != null) {
            throw Failure.badInput("give either --all or --from, not both");
        }
        Set<String> wanted = new HashSet<>(guests);
        wanted.addAll(nodes);
        return journal.read(this, source -> {
            History history = source.history(screen()::progress);
            History.Recent read = all || from != null
                    ? new History.Recent(all ? history.all() : history.since(begin), false)
                    : history.recent(end);
            Lanes lanes = Lanes.of(read.past(), begin, end, name -> wanted.isEmpty() || wanted.contains(name));
            if (read.leavesOut()) {
                screen().progress("Showing decisions since " + time(lanes.from()) + ". For older ones use --from 7d or --all.");
            }
            String title = source.cluster() + ", " + time(lanes.from()) + " to " + time(lanes.to());
            Picture picture = new Picture(lanes, title, ZoneId.systemDefault());
            boolean drawn = draw(svg, picture::svg) | draw(html, picture::html);
            if (!drawn || screen().isJson()) {
                screen().list(listing(), lanes.marks());
            }
            return ExitCode.OK;
        });
    }

    private boolean draw(Path file, Supplier<String> content) {
        if (file == null) {
            return false;
        }
        try {
            Files.writeString(file, content.get());
        } catch (IOException e) {
            throw Failure.failed(file + " could not be written: " + e.getMessage(), e);
        }
        screen().progress("written: " + file);
        return true;
    }

    private static Listing<Mark> listing() {
        return new Listing<>(TimelineCommand::fields)
                .column("TIME", mark -> time(mark.at()))
                .column("DECISION", mark -> String.valueOf(mark.sequence()))
                .column("ABOUT", Mark::entity)
                .column("RULE", Mark::rule)
                .column("WHAT", Mark::summary);
    }

    private static Fields fields(Mark mark) {
        return Fields.of("at", mark.at())
                .and("decision", mark.sequence())
                .and("entry", mark.entry())
                .and("entity", mark.entity())
                .and("rule", mark.rule())
                .and("summary", mark.summary());
    }

    private static String time(Instant at) {
        return TIME.format(at.atZone(ZoneId.systemDefault()));
    }
}
