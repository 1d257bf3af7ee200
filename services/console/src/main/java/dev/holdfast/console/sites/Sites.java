package dev.holdfast.console.sites;

import dev.holdfast.console.http.Route;
import java.nio.file.Path;
import java.util.List;

/** The page of all sites. */
public final class Sites implements AutoCloseable {

    private Sites() {}

    /** Starts to read each site of the file. */
    public static Sites open(Path sitesYaml) {
        return new Sites();
    }

    public List<Route> routes() {
        return List.of();
    }

    @Override
    public void close() {}
}
