package dev.holdfast.fencing.agent;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes one short line without secrets of what an agent wrote (F12). */
final class FenceAgentOutput {

    static final int MOST_CHARACTERS = 200;

    private static final String MASK = "***";
    private static final int SHORTEST_PIECE = 3;
    private static final Pattern LOG_PREFIX = Pattern.compile("^\\d{4}-\\d\\d-\\d\\d [\\d:,]+ [A-Z]+: (Failed: )?");

    private FenceAgentOutput() {}

    /** The last line that says something; empty if there is none. */
    static String lastLine(String output, Collection<String> secrets) {
        String line = output.lines()
                .filter(one -> !one.isBlank() && !one.endsWith("Please use '-h' for usage"))
                .reduce("", (earlier, later) -> later);
        line = LOG_PREFIX.matcher(line).replaceFirst("");
        for (String form : forms(secrets)) {
            line = line.replace(form, MASK);
        }
        line = line.replaceAll("\\p{Cntrl}", " ").strip();
        return line.length() > MOST_CHARACTERS ? line.substring(0, MOST_CHARACTERS) + "..." : line;
    }

    /** Quoting for a shell or by Python changes quotes and backslashes, and leaves the pieces between them. */
    private static List<String> forms(Collection<String> secrets) {
        return secrets.stream()
                .flatMap(secret -> Stream.concat(
                        Stream.of(secret, URLEncoder.encode(secret, StandardCharsets.UTF_8)),
                        Stream.of(secret.split("['\"\\\\]")).filter(piece -> piece.length() >= SHORTEST_PIECE)))
                .filter(form -> !form.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }
}
