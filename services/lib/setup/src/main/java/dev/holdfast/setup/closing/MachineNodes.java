package dev.holdfast.setup.closing;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.join.FileBundle;
import dev.holdfast.setup.join.Greeting;
import dev.holdfast.setup.join.Lobby;
import dev.holdfast.setup.join.Machine;
import dev.holdfast.setup.join.Member;
import dev.holdfast.setup.join.PortCheck;
import dev.holdfast.setup.join.Step;
import dev.holdfast.setup.join.Systemd;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Nodes on machines of their own. Each other machine takes part by 'holdfast join'. */
public final class MachineNodes implements Nodes {

    private final ClusterFolder folder;
    private final ClusterConfig config;
    private final String address;
    private final Machine here;
    private final Lobby lobby;
    private final Map<String, Greeting> greetings = new HashMap<>();
    private Optional<Member> own = Optional.empty();

    /** @param address of this machine, which need not have a node */
    public MachineNodes(ClusterFolder folder, ClusterConfig config, String address, Machine here, Lobby lobby) {
        this.folder = folder;
        this.config = config;
        this.address = address;
        this.here = here;
        this.lobby = lobby;
    }

    @Override
    public void gather() {
        List<String> others = new ArrayList<>(config.nodes());
        NodeHere.find().filter(node -> node.cluster().clusterId().equals(config.clusterId())).ifPresent(node -> {
            Systemd.requireUnit();
            own = Optional.of(admit(Greeting.of(node), here));
            others.remove(node.node());
        });
        lobby.say("When the last host has joined, all nodes and guests restart once.");
        lobby.gather(address, others.size(), String.join(", ", others), this::admit);
    }

    private Member admit(Greeting greeting, Machine machine) {
        String node = greeting.node();
        if (!greeting.clusterId().equals(config.clusterId()) || !config.nodes().contains(node)) {
            throw Failure.failed("this code is for the nodes %s of cluster %s, and %s holds none of them"
                    .formatted(String.join(", ", config.nodes()), config.name(), UnitFolder.FOLDER.root()));
        }
        if (members().stream().anyMatch(member -> member.node().equals(node))) {
            throw Failure.failed("node " + node + " has joined already");
        }
        if (greeting.kind() == Greeting.Kind.SECURE_NODE && !Files.exists(folder.secrets().signingKeyOf(node))) {
            throw Failure.failed("node " + node + " got its keys elsewhere. Run './holdfast security enable' where it was begun");
        }
        greetings.put(node, greeting);
        Member member = new Member(node, config.addressOf(node), machine);
        member.checkClock();
        member.listen(newPorts(member));
        for (Member other : members()) {
            member.probe(other.address(), newPorts(other));
            other.probe(member.address(), newPorts(member));
        }
        return member;
    }

    private List<Integer> newPorts(Member member) {
        return isOpen(member) && config.isVoter(member.node()) ? PortCheck.OF_ACCESS_CONTROL : List.of();
    }

    @Override
    public List<String> runningOpen() {
        return open().stream().map(Member::node).filter(node -> greetings.get(node).running()).toList();
    }

    @Override
    public void equip(ClusterConfig secured) throws IOException {
        for (Member member : open()) {
            member.perform(Step.EQUIP, secretsOf(member.node(), secured).entries());
        }
    }

    private FileBundle secretsOf(String node, ClusterConfig secured) throws IOException {
        Path scratch = FileBundle.scratchFolder();
        try {
            folder.secrets().equip(new NodeSecrets(scratch), secured, node);
            return FileBundle.read(scratch, scratch);
        } finally {
            FileBundle.delete(scratch);
        }
    }

    @Override
    public void restart(ClusterConfig secured) {
        try {
            CompletableFuture.allOf(open().stream()
                    .map(member -> CompletableFuture.runAsync(() -> member.perform(Step.STOP, Map.of()), Thread::startVirtualThread))
                    .toArray(CompletableFuture<?>[]::new)).join();
        } catch (CompletionException failed) {
            throw Failure.failed(failed.getCause().getMessage(), failed);
        }
        open().forEach(member -> member.perform(Step.SECURE, Map.of()));
        members().forEach(Member::start);
    }

    @Override
    public void await(ClusterConfig secured, Duration within) {
        BringUp bringUp = new BringUp(secured, folder, lobby::say);
        StartingNodes starting = new StartingNodes(secured, within);
        starting.awaitBrokers();
        bringUp.awaitSecured(starting::awaitLeases, within);
    }

    private List<Member> members() {
        return Stream.concat(own.stream(), lobby.members().stream()).toList();
    }

    private List<Member> open() {
        return members().stream().filter(this::isOpen).toList();
    }

    private boolean isOpen(Member member) {
        return greetings.get(member.node()).kind() == Greeting.Kind.OPEN_NODE;
    }
}
