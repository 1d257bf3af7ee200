package dev.holdfast.console.sites;

import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Response;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.http.Templates;
import dev.holdfast.console.page.Frame;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The page of all sites. It only reads. */
public final class Sites implements AutoCloseable {

    private static final String STREAM = "/stream";

    private final List<SiteWatch> watches = new ArrayList<>();
    private final List<SiteProcess> processes = new ArrayList<>();

    private Sites() {}

    /**
     * Starts to read each site of the file.
     *
     * @throws dev.holdfast.view.Failure if the file as a whole is unusable
     */
    public static Sites open(Path sitesYaml) {
        Sites sites = new Sites();
        for (Site site : SitesFile.read(sitesYaml)) {
            SiteWatch watch = new SiteWatch(sites.watches.size() + 1, site, System.nanoTime());
            sites.watches.add(watch);
            if (!site.isBroken()) {
                sites.processes.add(SiteProcess.start(site, watch));
            }
        }
        return sites;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/", this::page),
                Route.get(STREAM, _ -> new Response.Stream(new SitesFeed(this::now, System::nanoTime))));
    }

    private Response page(Request request) {
        AllSites sites = now();
        Frame frame = new Frame("", sites.title(), request.visitor()).updatedBy(STREAM);
        return Response.html(Templates.render("sites/page.jte", Map.of("frame", frame, "sites", sites)));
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
