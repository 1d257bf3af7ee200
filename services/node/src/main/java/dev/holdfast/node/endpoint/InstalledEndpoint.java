package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.process.NativeCalls;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.Duration;
import java.util.List;

/** What the guests that may run here need of this machine, and what is there of it. See {@link Installed}. */
@Controller("/installed")
@ExecuteOn(TaskExecutors.BLOCKING)
final class InstalledEndpoint {

    /** Whoever asks more often gets the same answer: to look costs processes. */
    private static final Duration GOOD_FOR = Duration.ofSeconds(10);

    private final NodeConfig config;
    private final NodeFolder folder;
    private final DecisionWatch log;
    private String text;
    private long lookedAt;

    InstalledEndpoint(NodeConfig config, NodeFolder folder, DecisionWatch log) {
        this.config = config;
        this.folder = folder;
        this.log = log;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    synchronized String installed() {
        if (text == null || System.nanoTime() - lookedAt > GOOD_FOR.toNanos()) {
            List<GuestSpec> guests = log.guests().values().stream()
                    .filter(guest -> guest.allows(config.node()))
                    .map(guest -> guest.spec())
                    .toList();
            text = (config.cluster().isGuestless(config.node()) ? "" : Installed.text(guests)) + "guard\t\t\t" + GuardMemory.here(folder.run()) + "\n"
                    + PriorityFacts.here(folder)
                    + HardwareFacts.here(config, folder, guests)
                    + (config.cluster().secure() ? Installed.keyReaders(guests, NativeCalls.effectiveUser()) : "");
            lookedAt = System.nanoTime();
        }
        return text;
    }
}
