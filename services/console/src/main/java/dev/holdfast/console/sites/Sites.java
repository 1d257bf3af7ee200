package dev.holdfast.console.sites;

import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;

/** The processes that read the sites, and what they said last. */
public final class Sites implements AutoCloseable {

    private final List<SiteWatch> watches = new ArrayList<>();
    private final List<SiteProcess> processes = new ArrayList<>();

    private Sites() {}

    /**
     * Starts to read each site of the file.
     *
     * @throws dev.holdfast.view.Failure if the file as a whole is unusable
     */
    public static Sites open(Path sitesYaml) {
        return open(SitesFile.read(sitesYaml));
    }

    /** The same from copies. */
    public static Sites open(SiteCopies copies) {
        return open(copies.read());
    }

    private static Sites open(List<Site> entries) {
        Sites sites = new Sites();
        for (Site site : entries) {
            SiteWatch watch = new SiteWatch(sites.watches.size() + 1, site, System.nanoTime());
            sites.watches.add(watch);
            if (!site.isBroken()) {
                sites.processes.add(SiteProcess.start(site, watch));
            }
        }
        return sites;
    }

    AllSites now() {
        ZonedDateTime wall = ZonedDateTime.now();
        return AllSites.of(watches.stream()
                .map(watch -> watch.row(System.nanoTime(), wall))
                .toList());
    }

    @Override
    public void close() {
        processes.forEach(SiteProcess::close);
    }
}
