package dev.holdfast.recovery;

import dev.holdfast.core.node.Processor;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.qemu.command.Likeness;
import dev.holdfast.qemu.command.Prerequisites;
import dev.holdfast.qemu.command.ProcessorModels;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this node knows beforehand of live migrations: its processor, and which of its machines cannot migrate. It changes nothing. */
record MigrationCheck(NodeFacts node, Lookups lookups) {

    private static final Logger LOG = LoggerFactory.getLogger(MigrationCheck.class);

    boolean runsHere(GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running running
                && running.runner().node().equals(node.node())
                && guest.spec().machine() != null;
    }

    /** Changes with each start of a machine here, and with the devices of one that runs. */
    String stamp(GuestState guest) {
        try {
            return guest.runners() + Files.readString(sockets(guest).likeness());
        } catch (IOException ofAnEarlierRelease) {
            return guest.runners().toString();
        }
    }

    /** Why a move would restart a machine that runs here, whatever the target. */
    Optional<String> obstacle(GuestState guest) {
        try {
            Prerequisites.mirrors(lookups);
            Path live = node.volumes().live(guest.spec().storageName());
            return new Likeness(sockets(guest)).fits(guest.spec(), live, guest.generationId(), lookups)
                    ? Optional.empty()
                    : Optional.of("its devices have changed since it was started");
        } catch (Lack lack) {
            return Optional.of(node.node() + " " + lack.brief());
        } catch (IOException failed) {
            return Optional.of(node.node() + " fails its check: " + failed.getMessage());
        }
    }

    /** Null if it has no KVM, or its QEMU does not say. */
    Processor processor() {
        try {
            return ProcessorModels.here(lookups).orElse(null);
        } catch (IOException failed) {
            LOG.debug("The processor of this node is not known: {}", failed.getMessage());
            return null;
        }
    }

    private MachineSockets sockets(GuestState guest) {
        return MachineSockets.of(node.run(), guest.name());
    }
}
