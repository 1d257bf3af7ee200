package dev.holdfast.core.decide;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.guest.VolumeKind;
import java.time.Duration;
import java.util.List;

/** Specifications for tests. */
public final class Guests {

    /** Two restarts after 1 s and 2 s of log time, then one relocation. */
    public static final RestartPolicy PATIENT = RestartPolicy.DEFAULT.with(RestartPolicy::maxRestarts, 2);

    private Guests() {}

    public static GuestSpec db() {
        return named("db");
    }

    public static GuestSpec named(String name) {
        return spec(name, null, NodeRules.ANY, PATIENT);
    }

    public static GuestSpec namedOn(String name, String preferred) {
        return spec(name, null, NodeRules.ANY.with(NodeRules::preferred, List.of(preferred)), PATIENT);
    }

    public static GuestSpec losingAtMost(Duration maxDataLoss) {
        return spec("db", maxDataLoss, NodeRules.ANY, PATIENT);
    }

    public static GuestSpec preferring(String... nodes) {
        return spec("db", null, NodeRules.ANY.with(NodeRules::preferred, List.of(nodes)), PATIENT);
    }

    /** Goes back to the first of these that is there. */
    public static GuestSpec belongingOn(String... nodes) {
        return spec("db", null, NodeRules.builder()
                .set(NodeRules::preferred, List.of(nodes))
                .set(NodeRules::failback, true)
                .build(), PATIENT);
    }

    public static GuestSpec allowedOn(String... nodes) {
        return spec("db", null, NodeRules.ANY.with(NodeRules::allowed, List.of(nodes)), PATIENT);
    }

    static GuestSpec stayingOnItsPool() {
        return spec("db", null, NodeRules.ANY.with(NodeRules::leaveUnfitPool, false), PATIENT);
    }

    public static GuestSpec restarting(RestartPolicy policy) {
        return spec("db", null, NodeRules.ANY, policy);
    }

    private static GuestSpec spec(String name, Duration maxDataLoss, NodeRules nodes, RestartPolicy restart) {
        return GuestSpec.builder()
                .set(GuestSpec::name, name)
                .set(GuestSpec::command, List.of("run"))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 9000)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::restart, restart)
                .set(GuestSpec::maxDataLoss, maxDataLoss)
                .set(GuestSpec::nodes, nodes)
                .build();
    }
}
