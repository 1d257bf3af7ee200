package dev.holdfast.console.page;

import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.Past;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.live.Readings;
import java.util.List;

/** The pages of one cluster, and their stream. */
public final class Pages {

    public Pages(String cluster, Readings readings, Past past, Acts acts) {}

    public List<Route> routes() {
        return List.of();
    }
}
