package dev.holdfast.console.sites;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the page of all sites shows.
 *
 * @param rows the worst first; otherwise in the order of sites.yaml
 */
public record AllSites(List<SiteRow> rows) {

    /** More sites than this are counted in the sentence, not named. */
    private static final int MOST_NAMED = 3;

    /** @param listed in the order of sites.yaml */
    static AllSites of(List<SiteRow> listed) {
        Map<String, String> labels = new HashMap<>();
        List<SiteRow> rows = new ArrayList<>();
        for (SiteRow row : listed) {
            String first = row.clusterId().isEmpty() ? null : labels.putIfAbsent(row.clusterId(), row.label());
            rows.add(
                    first == null
                            ? row
                            : row.broken("This is the same cluster as " + first + ". Check 'cluster' of both sites."));
        }
        rows.sort(Comparator.comparing(SiteRow::state));
        return new AllSites(List.copyOf(rows));
    }

    /** The state of the site that is worst off. */
    public SiteState worst() {
        return rows.getFirst().state();
    }

    public String sentence() {
        if (worst() == SiteState.WELL) {
            return rows.size() == 1
                    ? "All is well at " + rows.getFirst().label() + "."
                    : "All is well at all " + rows.size() + " sites.";
        }
        List<String> parts = new ArrayList<>();
        add(parts, "needs you", "need you", SiteState.FAILING, SiteState.WARNING);
        add(parts, "is not reached", "are not reached", SiteState.NOT_REACHED);
        add(parts, "is not set up correctly", "are not set up correctly", SiteState.BROKEN);
        add(parts, "is being read", "are being read", SiteState.STARTING);
        return String.join(" ", parts);
    }

    private void add(List<String> parts, String one, String several, SiteState... states) {
        List<SiteRow> found = rows.stream()
                .filter(row -> List.of(states).contains(row.state()))
                .toList();
        if (found.size() > MOST_NAMED) {
            parts.add(found.size() + " sites " + several + ".");
        } else if (!found.isEmpty()) {
            String others =
                    found.stream().limit(found.size() - 1L).map(SiteRow::label).collect(Collectors.joining(", "));
            String label = found.getLast().label();
            parts.add(others.isEmpty() ? label + " " + one + "." : others + " and " + label + " " + several + ".");
        }
    }

    public String detail() {
        long well = rows.stream().filter(row -> row.state() == SiteState.WELL).count();
        String count =
                well + " of " + rows.size() + (rows.size() == 1 ? " site" : " sites") + (well == 1 ? " is" : " are");
        return (worst() == SiteState.WELL ? "" : count + " well. ")
                + "This page only reads. To act, open the console of a site.";
    }

    /** For the browser's tab. */
    public String title() {
        return switch (worst()) {
            case WELL -> "All sites are well";
            case STARTING -> "All sites";
            case FAILING, NOT_REACHED, BROKEN, WARNING -> "Not all sites are well";
        };
    }
}
