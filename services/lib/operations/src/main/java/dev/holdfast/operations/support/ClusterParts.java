package dev.holdfast.operations.support;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.operations.support.TimedQuestions.Unanswered;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Adds the output of other commands to the bundle. Status, doctor and the specifications are asked for together. The
 * rest is asked for only if the specifications came, so a dead cluster is waited for once.
 */
public final class ClusterParts {

    private record Part(String file, List<String> command, Future<CommandOutput> answer) {}

    private static final String EVENTS = "10000";

    private final TimedQuestions questions;
    private final Function<List<String>, CommandOutput> commandLine;
    private final Secrets secrets;
    private final BundleContents contents;
    private final Consumer<String> progress;
    private final List<Part> parts = new ArrayList<>();
    /** Set when the cluster stops answering in the second round. Parts that have not started then get this answer. */
    private volatile CommandOutput lost;

    public ClusterParts(
            TimedQuestions questions,
            Function<List<String>, CommandOutput> commandLine,
            Secrets secrets,
            BundleContents contents,
            Consumer<String> progress) {
        this.questions = questions;
        this.commandLine = commandLine;
        this.secrets = secrets;
        this.contents = contents;
        this.progress = progress;
    }

    /** Also adds the passwords of the guests to the secrets, so call it before anything else is masked. */
    public void addTo(SupportZip bundle, Callable<List<GuestSpec>> specifications, Instant since) throws IOException {
        Future<List<GuestSpec>> guests = questions.ask(specifications);
        ask("status.txt", commandLine, "status");
        ask("doctor.txt", commandLine, "doctor", "--all");
        try {
            List<GuestSpec> specs = questions.answer(guests);
            specs.forEach(spec -> SecretSources.of(spec).forEach(secrets::add));
            progress.accept("Reading settings, replicas, events, specifications and the journal.");
            Path journal = bundle.scratch(JournalSlice.FILE);
            Future<CommandOutput> export = questions.ask(() -> commandLine.apply(JournalSlice.command(journal, since)));
            ask("settings.txt", this::unlessLost, "settings", "show");
            ask("replicas.txt", this::unlessLost, "replicas");
            ask("events.txt", this::unlessLost, "events", "--last", EVENTS);
            for (GuestSpec spec : specs) {
                ask("guests/" + spec.name() + ".yaml", this::unlessLost, "guest", "show", spec.name());
            }
            addJournal(bundle, export, journal, since);
        } catch (Unanswered down) {
            progress.accept("The cluster's state cannot be read. Continuing with what this host has.");
            List.of("settings.txt", "replicas.txt", "events.txt", "guests/", JournalSlice.FILE)
                    .forEach(part -> contents.missing(part, down.getMessage()));
            String warning = "WARNING: The guests' specifications could not be read. Their passwords are masked only "
                    + "after a name such as password=.";
            contents.note(warning);
            progress.accept(warning);
        }
        for (Part part : parts) {
            add(bundle, part);
        }
    }

    private void ask(String file, Function<List<String>, CommandOutput> how, String... command) {
        parts.add(new Part(file, List.of(command), questions.ask(() -> how.apply(List.of(command)))));
    }

    private CommandOutput unlessLost(List<String> command) {
        CommandOutput answer = lost != null ? lost : commandLine.apply(command);
        if (answer.code() == ExitCode.NO_ANSWER) {
            lost = answer;
        }
        return answer;
    }

    private void add(SupportZip bundle, Part part) throws IOException {
        Optional<CommandOutput> answer = resultOf(part.file(), part.answer());
        if (answer.isPresent()) {
            // A specification stays a file that 'guest add' reads.
            String text = answer.get().out()
                    + (part.file().endsWith(".yaml") ? "" : answer.get().err());
            String about = "holdfast " + String.join(" ", part.command()) + ", exit code "
                    + answer.get().code();
            bundle.add(part.file(), about, secrets.masked(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void addJournal(SupportZip bundle, Future<CommandOutput> export, Path file, Instant since)
            throws IOException {
        if (resultOf(JournalSlice.FILE, export).isEmpty()) {
            return;
        }
        Optional<String> objection;
        try {
            objection = JournalSlice.objection(file, JournalSlice.MOST_BYTES, secrets);
        } catch (IOException unreadable) {
            objection = Optional.of(Reason.of(unreadable));
        }
        if (objection.isPresent()) {
            contents.missing(JournalSlice.FILE, objection.get());
        } else {
            bundle.add(JournalSlice.FILE, "journal since " + since + "; read it with --file", file);
        }
    }

    /** Records the part as missing if there is no result. */
    private Optional<CommandOutput> resultOf(String file, Future<CommandOutput> asked) {
        try {
            CommandOutput answer = questions.answer(asked);
            if (answer.hasResult()) {
                return Optional.of(answer);
            }
            contents.missing(file, answer.error());
        } catch (Unanswered unanswered) {
            contents.missing(file, unanswered.getMessage());
        }
        return Optional.empty();
    }
}
