package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.release.UpgradeCheck;
import dev.holdfast.guard.supervisor.SupervisorSettings;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.operations.local.FolderTrouble;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess.Role;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One node of a cluster on this host: its virtual machine, its processes, its folder. */
public final class LocalNode {

    private final String name;
    private final NodeFolder folder;
    private final SupervisorLaunch launch;
    private final VirtualMachine machine;

    LocalNode(String name, NodeFolder folder, SupervisorLaunch launch) {
        this.name = name;
        this.folder = folder;
        this.launch = launch;
        this.machine = new VirtualMachine(folder);
    }

    public String name() {
        return name;
    }

    public NodeFolder folder() {
        return folder;
    }

    /** Every live process of it, supervisor first; empty for a node that is down. */
    public List<NodeProcess> processes() {
        return census().take();
    }

    /** Whether its supervisor runs: the machine is on, whatever state the services are in. */
    public boolean isOn() {
        return supervisor().isPresent();
    }

    /** Why its folder cannot be read, as a sentence without its subject; empty if it can. */
    public Optional<String> trouble() {
        return FolderTrouble.of(folder);
    }

    private Optional<ProcessIdentity> supervisor() {
        try {
            return ProcessFiles.alive(folder.run().resolve("supervisor.pid"));
        } catch (UncheckedIOException unreadable) {
            return processes().stream()
                    .filter(process -> process.role() == Role.SUPERVISOR)
                    .map(NodeProcess::identity)
                    .findFirst();
        }
    }

    /**
     * To be called before anything in its folder changes.
     *
     * @param peers the other nodes that may be running
     * @throws Failure if this release cannot take it over
     */
    void checkUpgrade(ClusterConfig config, List<String> peers) {
        UpgradeCheck.refusal(config, folder, peers).ifPresent(why -> {
            throw Failure.failed("node " + name + " cannot be started: " + why + ". Nothing was changed");
        });
    }

    /**
     * Switches it on; returns once the supervisor runs, long before the node has joined.
     *
     * @return false if it was on already
     */
    boolean start() {
        if (isOn()) {
            return false;
        }
        try {
            launch.start(folder, prepare(false));
        } catch (IOException failed) {
            throw Failure.failed("node " + name + " cannot be started: " + failed.getMessage(), failed);
        }
        return true;
    }

    /**
     * Switches its machine on and says what its supervisor is to run; to be called right before that, when no supervisor
     * of it runs.
     *
     * @param guardAlone whether the services run in processes that somebody else starts
     */
    SupervisorSettings prepare(boolean guardAlone) throws IOException {
        // Without a supervisor these are leftovers of an earlier life. A new one must not share its data with them.
        if (!processes().isEmpty()) {
            PowerPull.pull(List.of(name), List.of(census()));
        }
        machine.switchOn();
        return launch.settings(name, folder, machine.id(), guardAlone);
    }

    /** Asks it to stop in an orderly way; returns at once. */
    void terminate() {
        supervisor().ifPresent(supervisor -> NativeCalls.signal(supervisor, NativeCalls.SIGTERM));
    }

    /** Waits until no process of it is left. Returns whether that came true within the time. */
    boolean awaitEnd(Duration within) {
        return Waiting.until(() -> processes().isEmpty(), within);
    }

    void markPowerLost() {
        try {
            machine.markPowerLost();
        } catch (IOException failed) {
            throw Failure.failed("node " + name + ": cannot record the power loss: " + failed.getMessage(), failed);
        }
    }

    Census census() {
        try {
            return new Census(name, folder.run(), machine.id());
        } catch (IOException | IllegalArgumentException unreadable) {
            return new Census(name, folder.run(), null);
        }
    }

    /** The process of that role; null if it does not run. */
    public NodeProcess process(Role role) {
        return processes().stream().filter(process -> process.role() == role).findFirst().orElse(null);
    }
}
