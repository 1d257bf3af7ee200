package dev.holdfast.core.plan;

import dev.holdfast.core.builder.Buildable;
import java.util.List;

/**
 * What a host has, and what its root allows in host.yaml.
 *
 * @param problem why that file is unusable, or the UPS does not answer; null for none
 * @param charging whether its UPS has mains power, and too little charge for another outage
 */
public record HostFacts(
        Usage capacity,
        boolean mayPowerOff,
        boolean mayReboot,
        List<String> mayRun,
        UpsStatus ups,
        String problem,
        boolean charging,
        List<IsoImage> isos)
        implements Buildable<HostFacts> {

    /** How a {@link #problem} with the wall clock begins. */
    public static final String ITS_CLOCK = "its clock";

    /** Of {@link #mayRun}. */
    public static final int MOST_COMMANDS = 16;

    /** Of one command. */
    public static final int LONGEST_COMMAND = 200;

    public HostFacts {
        mayRun = List.copyOf(mayRun);
        isos = List.copyOf(isos);
    }

    /** Of a host without ISO images. */
    public HostFacts(
            Usage capacity,
            boolean mayPowerOff,
            boolean mayReboot,
            List<String> mayRun,
            UpsStatus ups,
            String problem,
            boolean charging) {
        this(capacity, mayPowerOff, mayReboot, mayRun, ups, problem, charging, List.of());
    }

    /** Of a host that waits for no charge. */
    public HostFacts(
            Usage capacity,
            boolean mayPowerOff,
            boolean mayReboot,
            List<String> mayRun,
            UpsStatus ups,
            String problem) {
        this(capacity, mayPowerOff, mayReboot, mayRun, ups, problem, false);
    }
}
