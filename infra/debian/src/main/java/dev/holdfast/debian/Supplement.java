package dev.holdfast.debian;

import java.util.List;

/** A line of {@code supplements.txt}, which explains the columns. */
record Supplement(String jar, String folder, String purl, String licence, String copyright) {

    static List<Supplement> parse(String table) {
        return table.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split("\\s*\\|\\s*", 5))
                .map(cells -> new Supplement(cells[0], cells[1], cells[2], cells[3], cells[4]))
                .toList();
    }

    boolean isAboutTheJarItself() {
        return folder.isEmpty();
    }
}
