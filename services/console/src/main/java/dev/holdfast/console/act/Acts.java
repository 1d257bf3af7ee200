package dev.holdfast.console.act;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.core.health.Finding;
import java.util.List;
import java.util.stream.Stream;

/** The acts of one cluster. No button is offered to a role that may not use it, or on old data. */
public final class Acts {

    private final ClusterConfig cluster;
    private final Readings readings;

    public Acts(ClusterConfig cluster, Readings readings) {
        this.cluster = cluster;
        this.readings = readings;
    }

    public List<Route> routes() {
        return List.of();
    }

    public List<Button> forGuest(Reading reading, Visitor visitor, String guest) {
        return buttons(reading, visitor, guest, Act.START, Act.CLEAR, Act.RESUME, Act.SWITCH_OVER, Act.STOP, Act.ACCEPT_LOSS);
    }

    public List<Button> forNode(Reading reading, Visitor visitor, String node) {
        return buttons(reading, visitor, node, Act.MAINTENANCE_OFF, Act.MAINTENANCE_ON, Act.CONFIRM_OFF);
    }

    /** What can end that trouble. */
    public List<Button> forFinding(Reading reading, Visitor visitor, Finding finding) {
        return switch (finding.area()) {
            case GUEST -> buttons(reading, visitor, finding.subject(), Act.CLEAR, Act.ACCEPT_LOSS);
            case COPIES -> buttons(reading, visitor, finding.subject(), Act.RESUME);
            case NODE -> buttons(reading, visitor, finding.subject(), Act.MAINTENANCE_OFF, Act.CONFIRM_OFF);
            case LOG, MAJORITY, GUARD, POOL, DISK, CLOCK -> List.of();
        };
    }

    public List<Button> forAlerts(Reading reading, Visitor visitor) {
        return List.of();
    }

    private static List<Button> buttons(Reading reading, Visitor visitor, String target, Act... acts) {
        return !Offers.isCurrent(reading)
                ? List.of()
                : Stream.of(acts)
                        .filter(act -> act.isOpenTo(visitor.role()) && Offers.fits(act, reading.overview().state(), target))
                        .map(act -> act.button(target))
                        .toList();
    }
}
