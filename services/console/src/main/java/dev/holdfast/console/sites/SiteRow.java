package dev.holdfast.console.sites;

import java.time.Duration;

/**
 * One row of the page.
 *
 * @param number position in sites.yaml, from 1
 * @param console address of the site's own console; null if there is none
 * @param status the sentence of a site that is reached; else why there is none
 * @param reason why the site is not reached or broken; empty otherwise
 * @param facts old unless {@link #isCurrent}; null if none are known
 * @param age of the data; null if it is not known
 */
public record SiteRow(
        int number,
        String label,
        String console,
        String name,
        String clusterId,
        SiteState state,
        String status,
        String reason,
        Summary.Facts facts,
        Duration age,
        String localTime) {

    public boolean isCurrent() {
        return facts != null && state == facts.state();
    }

    SiteRow broken(String problem) {
        return new SiteRow(
                number, label, console, name, clusterId, SiteState.BROKEN, "Not shown.", problem, null, null, "-");
    }
}
