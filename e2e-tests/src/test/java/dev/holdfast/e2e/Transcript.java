package dev.holdfast.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The commands on a page of the manual, with what the page says that they print. */
final class Transcript {

    /** Stands for the page's sentence "**Pull the plug of a.**". */
    static final String PULL = "pull the plug";

    private static final Pattern PART = Pattern.compile("(?s)```console\n(.*?)```|\\*\\*Pull the plug of (\\w)\\.\\*\\*");
    private static final Pattern ENTRY = Pattern.compile("(?ms)^(\\w+)[#$] ([^\n]*<<'EOF'\n.*?^EOF|[^\n]*)\n(.*?)(?=^\\w+[#$] |\\z)");

    record Entry(String machine, String command, String shown) {

        /** Whether the page's lines are there, in their order. "…" is any text; numbers, times, codes and nodes' letters may differ. */
        boolean isShownBy(String printed) {
            String rest = general(printed);
            for (String piece : general(compared()).split("[…\n]")) {
                int at = rest.indexOf(piece.strip());
                if (at < 0) {
                    return false;
                }
                rest = rest.substring(at + piece.strip().length());
            }
            return true;
        }

        /** A report says more on a busy host: only the words that name the cluster are compared. */
        private String compared() {
            if (command.equals("holdfast guest list")) {
                // Any node may be the mirror, so the replicas come in any order.
                return shown.replaceAll("(?<=0 ms) .*in sync.*", "…in sync");
            }
            return command.matches("holdfast (status|receipt).*")
                    ? shown.lines().filter(line -> line.matches(".*[Cc]luster \\w+:.*")).findFirst().orElseThrow().split(",")[0]
                    : shown;
        }

        private static String general(String text) {
            return text.replaceAll(LabMachines.CODE, "CODE").replaceAll("\\d+", "0").replaceAll("\\b[abc]\\b", "N").replaceAll(" +", " ")
                    .replaceAll("\\b(0 m 0 s|0 m|0\\.0 s)\\b", "0 s");
        }
    }

    private Transcript() {}

    /** The block of a page that has these words in a command. */
    static List<Entry> block(String page, String words) throws IOException {
        return of(Files.readString(Path.of("..", "docs", page))).stream()
                .filter(block -> block.stream().anyMatch(entry -> entry.command().contains(words)))
                .findFirst()
                .orElseThrow();
    }

    /** One list for each block of the page. */
    static List<List<Entry>> of(String page) {
        return PART.matcher(page).results()
                .map(part -> part.group(1) == null
                        ? List.of(new Entry(part.group(2), PULL, ""))
                        : ENTRY.matcher(part.group(1)).results().map(one -> new Entry(one.group(1), one.group(2), one.group(3))).toList())
                .toList();
    }
}
