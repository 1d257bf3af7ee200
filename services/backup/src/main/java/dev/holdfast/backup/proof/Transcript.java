package dev.holdfast.backup.proof;

import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.ProbeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a sandbox has said, and the verdict that follows from it. */
final class Transcript {

    private static final int MOST_LINES = 5;
    private static final int LONGEST_LINE = 200;
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    private static final int KILLED = 137;
    /** A path outside the volume that the sandbox keeps the copy from. */
    private static final Pattern KEPT_OUT = Pattern.compile(
            "(?m)^(?!.*/holdfast/volume)(?=(.*[\\s\"'(:])?/\\w).*(Permission denied|Read-only file system)");

    private final CopySpec copy;
    private boolean started;
    private String output = "";
    private String probe = "";
    /** What the tools around the copy wrote. */
    private String remarks = "";

    Transcript(CopySpec copy) {
        this.copy = copy;
    }

    boolean hasStarted() {
        return started;
    }

    /** Takes a line; gives the outcome if that decides it. */
    Optional<Outcome> take(String line) {
        Optional<Starter.Message> message = Stream.of(Starter.Message.values())
                .filter(each -> line.startsWith(each + " "))
                .findFirst();
        if (message.isEmpty()) {
            remarks = started ? remarks : lastLines(remarks + "\n" + line, "\n");
            return Optional.empty();
        }
        String text = line.substring(line.indexOf(' ') + 1).replace(Starter.LINE_END, '\n');
        return Optional.ofNullable(
                switch (message.get()) {
                    case STARTED -> {
                        started = true;
                        yield null;
                    }
                    case OUTPUT -> {
                        output = text;
                        yield null;
                    }
                    case SILENT -> {
                        probe = text;
                        yield null;
                    }
                    case ANSWERED -> new Outcome(Verdict.PROVEN, Duration.ofMillis(number(text)), answer());
                    case EXITED -> exited(number(text));
                    // Once the copy runs, it could write these lines itself.
                    case UNFIT ->
                        started
                                ? null
                                : Outcome.notProven("the copy cannot start on this node: " + lastLines(text, " "));
                    case DAMAGED ->
                        started ? null : Outcome.failed("The restored machine lacks a disk: " + lastLines(text, " "));
                });
    }

    /** The copy has had its time. */
    Outcome silent() {
        return Outcome.failed("The copy did not answer within "
                + DurationText.of(copy.spec().probe().timing().startWithin()) + "."
                + (probe.isEmpty() || !copy.isAsPresent() ? "" : " The probe said: " + lastLines(probe, " ") + ".")
                + lastWords());
    }

    /** The sandbox has ended without a verdict. */
    Outcome ended() {
        if (started || remarks.isEmpty()) {
            return Outcome.notProven("the copy was ended from outside, by the guard or for lack of memory: try again");
        }
        return Outcome.notProven("this node cannot make a sandbox (" + lastLines(remarks, " | ")
                + "): it needs bubblewrap 0.7 or newer, and the right to make user, mount and network namespaces");
    }

    private Outcome exited(long status) {
        if (status == KILLED) {
            return Outcome.notProven(
                    "the copy was killed, most likely for lack of memory: free memory on this node and try again");
        }
        if (status == NOT_FOUND || status == NOT_EXECUTABLE) {
            return Outcome.notProven(
                    "a program of the guest is missing on this node, or closed to other users: install it, and name it"
                            + " by its full path." + lastWords());
        }
        if (KEPT_OUT.matcher(lastLines(output, "\n")).find()) {
            return Outcome.notProven(
                    "the copy needs a file of this node that it may not use: keep that file in the guest's volume."
                            + lastWords());
        }
        return Outcome.failed("The copy ended with status " + status + " before it answered." + lastWords());
    }

    private String answer() {
        int port = copy.spec().port();
        return switch (copy.spec().probe()) {
            case ProbeSpec.Tcp _ -> "The copy accepted a connection on port " + port + ".";
            case ProbeSpec.Http http ->
                "The copy answered the HTTP probe on port %d with a status of %d to %d."
                        .formatted(port, http.leastStatus(), http.mostStatus());
            case ProbeSpec.Sql _ -> "The copy answered the SQL probe's query.";
            case ProbeSpec.Command _ -> "The probe's command ended with status 0.";
            case ProbeSpec.Rdp _ -> "Remote Desktop in the copy answered on port " + port + ".";
            case ProbeSpec.Agent _ -> "The guest agent in the copy answered.";
        };
    }

    private String lastWords() {
        if (!copy.isAsPresent()) {
            return " Its output is not shown, because the backup has another command, environment or probe than the guest has now."
                    + " To look at it, restore it as a new guest.";
        }
        return output.isBlank() ? "" : " Its last output: " + lastLines(output, " | ");
    }

    /** Masked first and cut then: half a secret would not be found. */
    private String lastLines(String text, String between) {
        List<String> lines = copy.masked(text)
                .lines()
                .map(line -> line.replaceAll("[\\p{Cc}\\p{Cf}\\s]+", " ").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - MOST_LINES))
                .map(line -> line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "..." : line)
                .collect(Collectors.joining(between));
    }

    private static long number(String text) {
        return text.matches("\\d{1,8}") ? Long.parseLong(text) : 0;
    }
}
