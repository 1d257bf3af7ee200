package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.host.file.Durable;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Performs steps on this machine. */
public final class LocalMachine implements Machine, AutoCloseable {

    /** As TimeoutStopSec of the unit. */
    public static final Duration LONGEST_STOP = Duration.ofMinutes(15);

    private final ClusterFolder folder = UnitFolder.FOLDER;
    private final PortCheck ports = new PortCheck();
    private final GuardPortCheck guardPort = new GuardPortCheck(Ports.GUARD);
    private final Consumer<String> progress;
    private List<Path> unstarted = List.of();
    private Optional<Path> watchdog = Optional.empty();
    private Optional<ReturningHost> returning = Optional.empty();

    public LocalMachine(Consumer<String> progress) {
        this.progress = progress;
    }

    /** For the node that is going to be installed. */
    public void useWatchdog(Path device) {
        watchdog = Optional.of(device);
    }

    /** The node that is going to be installed takes the volumes of that one. */
    public void keepVolumesOf(ReturningHost host) {
        returning = Optional.of(host);
    }

    @Override
    public Map<String, String> perform(Step step, Map<String, String> request) {
        try {
            switch (step) {
                case TELL_TIME -> {
                    return Map.of("time", Instant.now().toString());
                }
                case SAY, DONE, ABORT -> progress.accept(request.get("text"));
                case CHECK -> {
                    returning.ifPresent(host -> host.requireSuccessor(Long.parseLong(request.getOrDefault("epochs", "0"))));
                    MachineCheck.require(folder, request.get("address"), request.get("dataset"), returning.isPresent());
                    boolean hasDirectories = request.get("dataset").isEmpty() && !"false".equals(request.get("guests"));
                    MachineCheck.advice(folder, hasDirectories).forEach(progress);
                    return Map.of("networks", String.join(",", listenAsGuard(request.get("address")).networks()));
                }
                case MEASURE -> {
                    MachineSpeed speed = MachineSpeed.measure(folder.root());
                    return Map.of("cores", String.valueOf(speed.cores()), "fsync", speed.fsync().toString());
                }
                case PROBE_GUARD -> {
                    return Map.of("answers", String.valueOf(guardPort.answers(request.get("address"))));
                }
                case LISTEN -> ports.listen(request.get("address"), PortCheck.parse(request.get("ports")));
                case PROBE -> PortCheck.requireOpen(request.get("address"), PortCheck.parse(request.get("ports")));
                case INSTALL -> install(new FileBundle(request));
                case EQUIP -> equip(new FileBundle(request));
                case STOP -> Systemd.stop(node().node());
                case SECURE -> secure(node());
                case START -> start(request.get("node"));
            }
            return Map.of();
        } catch (IOException failed) {
            throw Failure.failed("cannot write in " + folder.root() + ": " + failed.getMessage(), failed);
        }
    }

    private HostNetworks listenAsGuard(String address) {
        HostNetworks networks = LocalNetwork.networksBeside(address);
        guardPort.listen(address);
        networks.addresses().stream().distinct().forEach(guardPort::listen);
        return networks;
    }

    private void install(FileBundle files) throws IOException {
        if (returning.isPresent()) {
            returning.get().install(files);
            return;
        }
        unstarted = files.topLevel(folder.root()).stream().filter(Files::notExists).toList();
        files.writeTo(folder.root());
        if (watchdog.isPresent()) {
            Path file = folder.node(node().node()).nodeYaml();
            Durable.replace(file, (Files.readString(file) + "watchdog: " + watchdog.get() + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private void equip(FileBundle files) throws IOException {
        NodeConfig node = node();
        if (node.cluster().secure()) {
            throw Failure.failed("node " + node.node() + " has access control already, and keeps its keys");
        }
        Path secrets = folder.node(node.node()).secrets().folder();
        FileBundle.delete(secrets);
        files.writeTo(secrets);
    }

    private void secure(NodeConfig node) throws IOException {
        ClusterConfig secured = node.cluster().secured(true);
        ports.close();
        ConfigFile.write(folder.clusterYaml(), secured);
        ConfigFile.write(folder.node(node.node()).nodeYaml(), node.in(secured));
    }

    private void start(String node) {
        ports.close();
        guardPort.close();
        if (!unstarted.isEmpty() || returning.isPresent()) {
            unstarted = List.of();
            Systemd.control(node, "enable");
        }
        Systemd.control(node, "start", "--no-block");
    }

    private NodeConfig node() {
        return NodeHere.find().orElseThrow(() -> Failure.failed(folder.root() + " must hold the folder of exactly one node"));
    }

    @Override
    public void close() {
        ports.close();
        guardPort.close();
        unstarted.forEach(FileBundle::delete);
    }
}
