package dev.holdfast.setup.join;

import dev.holdfast.core.decide.membership.GrowthRule;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.takeover.TakeoverNotice;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.node.GuestsWish;
import dev.holdfast.setup.node.NodeReplacement;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Takes one machine into a running cluster: as a new node, or in the place of a lost machine. */
public final class Enrolment {

    private final ClusterFolder folder;
    private final ClusterConfig config;
    private final Lobby lobby;
    private final Consumer<List<String>> commands;
    private final AuthorityHere authority;
    /** Of the machine that was checked last. */
    private Optional<HostNetworks> networks = Optional.empty();
    /** Of that machine too; empty if it takes guests. */
    private Optional<GuestlessVoter> guestless = Optional.empty();

    /** @param commands runs another command of the command line on this cluster, and throws {@link Failure} if that fails */
    public Enrolment(ClusterFolder folder, ClusterConfig config, Lobby lobby, Consumer<List<String>> commands) {
        this.folder = folder;
        this.config = config;
        this.lobby = lobby;
        this.commands = commands;
        this.authority = new AuthorityHere(folder, config, lobby::say);
    }

    /**
     * Returns what to do next, once the node is live.
     *
     * @param address of this machine
     * @param within how long the node may take to start
     */
    public String run(String address, Duration within) {
        // No code for a cluster that does not answer.
        state();
        authority.warnIfMissing();
        lobby.gather(address, 1, "the new host; add --replace NODE if it takes the place of a lost one", this::admit);
        Member member = lobby.members().getFirst();
        networks.ifPresent(found -> sayPaths(member, found, address));
        boolean replaces = config.nodes().contains(member.node());
        if (replaces) {
            authority.obtainToReplace(member.node(), within);
        }
        commands.accept(replaces
                ? replaceCommand(member.node())
                : List.of("node", "add", member.node(), "--address", member.address()));
        try {
            member.install(takeFolder(member.node()));
            member.start();
        } catch (IOException | Failure failed) {
            throw Failure.failed("%s was not set up: %s. %s './holdfast invite' again".formatted(member, failed.getMessage(),
                    replaces ? "Run" : "Run './holdfast node remove " + member.node() + "', then"), failed);
        }
        lobby.say("Node " + member.node() + " is starting.");
        Startup.await(within, left -> new BringUp(ClusterFile.read(folder.root()), folder, lobby::say).await(List.of(member.node()), left));
        if (config.isAlone()) {
            return growIfThree(member);
        }
        if (guestless.isPresent()) {
            return "Node %s is live in cluster %s. It only votes.".formatted(member, config.name());
        }
        return "Node %s is live in cluster %s%s.%nNext: './holdfast replicas' shows its copies of the guests arriving.".formatted(
                member, config.name(), config.isVoter(member.node()) ? "" : ", without a vote");
    }

    private String growIfThree(Member member) {
        if (state().settings().nodes().size() < GrowthRule.VOTERS) {
            return "Node %s is live in cluster %s, and gets replicas. Nothing can fail over yet.%nNext: './holdfast invite' for the third host."
                    .formatted(member, config.name());
        }
        lobby.say("The cluster grows to three voters. If this is interrupted, './holdfast cluster grow' completes it.");
        commands.accept(List.of("cluster", "grow"));
        return "Node %s is live. Cluster %s has three voters now, and its guests can fail over once they have replicas.%nNext: './holdfast status'."
                .formatted(member, config.name());
    }

    private List<String> replaceCommand(String node) {
        List<String> command = new ArrayList<>(List.of("node", "replace", node, guestless.isPresent() ? "--no-guests" : "--with-guests"));
        guestless.filter(GuestlessVoter::mayLead).ifPresent(_ -> command.add("--may-lead"));
        return command;
    }

    private Member admit(Greeting greeting, Machine machine) {
        Member member = greeting.kind() == Greeting.Kind.REPLACEMENT ? replacement(greeting, machine) : addition(greeting, machine);
        Path place = folder.node(member.node()).root();
        if (Files.exists(place)) {
            throw Failure.failed(place + " is in the way on the inviting host. Move it away");
        }
        ClusterState state = state();
        boolean isGuestless = greeting.wish().isGuestless(state.settings(), member.node());
        if (isGuestless) {
            NodeReplacement.guestless(state, new GuestlessVoter(member.node(), false));
        }
        networks = member.check(config.dataset(), isGuestless, ports(member.node()), state.epochs());
        PortCheck.requireOpen(member.address(), ports(member.node()));
        for (String node : config.nodes()) {
            if (!node.equals(member.node())) {
                // A node that is off has no open port, and is no reason to refuse this one.
                member.probe(config.addressOf(node), PortCheck.open(config.addressOf(node), ports(node)));
            }
        }
        guestless = isGuestless ? Optional.of(member.measure(lobby::say)) : Optional.empty();
        return member;
    }

    /** A running guard answers no stranger, so only the way from this machine to the new one is tried. */
    private void sayPaths(Member member, HostNetworks found, String inviter) {
        PathSurvey.Host joined = new PathSurvey.Host(member.node(), literal(member.address()), found, _ -> true);
        PathSurvey survey = new PathSurvey();
        ClusterState state = state();
        for (String voter : config.voters()) {
            List<HostInterface> cards = state.node(voter).interfaces();
            if (!voter.equals(member.node()) && !cards.isEmpty()) {
                String address = literal(config.addressOf(voter));
                Predicate<String> reaches = address.equals(literal(inviter)) ? new GuardPortCheck(Ports.GUARD)::answers : _ -> true;
                survey.compare(new PathSurvey.Host(voter, address, HostNetworks.beside(address, cards), reaches), joined);
            }
        }
        survey.lines(member.node() + " and the voters").forEach(lobby::say);
    }

    private static String literal(String address) {
        return LocalNetwork.resolve(address).getHostAddress();
    }

    private Member replacement(Greeting greeting, Machine machine) {
        String node = ClusterFile.requireNode(config, greeting.node());
        ClusterState state = state();
        if (state.node(node).mayRunWhatItNames()) {
            throw Failure.failed("--replace " + node + ": that node is not fenced. If its host is lost, wait until './holdfast status' "
                    + "shows that");
        }
        NodeReplacement.requirePossible(state, config, node);
        String address = config.addressOf(node);
        if (!LocalNetwork.resolve(address).equals(LocalNetwork.resolve(greeting.address()))) {
            throw Failure.failed("--replace %s: that node has the address %s, and this host has %s. Give it %2$s in /etc/network/interfaces"
                    .formatted(node, address, greeting.address()));
        }
        return new Member(node, address, machine);
    }

    private Member addition(Greeting greeting, Machine machine) {
        String name = greeting.nameBeside(Stream.concat(config.nodes().stream(), state().nodes().keySet().stream()).toList());
        config.nodes().stream().filter(node -> config.addressOf(node).equals(greeting.address())).findFirst().ifPresent(node -> {
            throw Failure.failed(greeting.address() + " is the address of node " + node + ". To take its place, add: --replace " + node);
        });
        if (greeting.wish() == GuestsWish.NO_GUESTS && config.isAlone()) {
            throw Failure.badInput("--no-guests: a cluster with one voter grows only by hosts that can take guests. Leave the option out");
        }
        if (greeting.wish() == GuestsWish.NO_GUESTS) {
            throw Failure.badInput("--no-guests: an added node has no vote, so it would do nothing. Leave the option out, or take a "
                    + "voter's place with --replace NODE");
        }
        authority.require();
        return new Member(name, greeting.address(), machine);
    }

    private List<Integer> ports(String node) {
        // In a cluster with one voter, each host is going to vote.
        return !config.isVoter(node) && !config.isAlone() ? Ports.WITHOUT_BROKER : config.secure() ? PortCheck.OF_VOTER : Ports.ALL;
    }

    private ClusterState state() {
        try (ClusterAccess access = ClusterAccess.to(config, folder)) {
            return new StateReader(access).read()
                    .orElseThrow(() -> Failure.noAnswer("the cluster has decided nothing yet. Run './holdfast up' first"))
                    .state();
        }
    }

    /** The node's keys do not stay here, whether they arrive or not. */
    private FileBundle takeFolder(String node) throws IOException {
        Path made = folder.node(node).root();
        try {
            for (String other : config.nodes()) {
                if (!other.equals(node)) {
                    TakeoverNotice.passOn(folder.node(other), folder.node(node));
                }
            }
            return FileBundle.read(folder.root(), folder.clusterYaml(), made);
        } finally {
            FileBundle.delete(made);
        }
    }
}
