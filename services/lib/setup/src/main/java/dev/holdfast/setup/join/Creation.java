package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.node.init.ClusterInit;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.node.GuestsWish;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Makes a cluster with access control of this machine and those that join it. */
public final class Creation {

    private final ClusterConfig draft;
    private final Lobby lobby;
    private final Member own;
    private final Map<Member, PathSurvey.Host> hosts = new HashMap<>();
    private final Map<Member, GuestlessVoter> measured = new HashMap<>();

    /** @throws InvalidConfig if a value breaks its rule */
    public Creation(Blueprint blueprint, Optional<String> domain, Greeting self, Machine here, Lobby lobby) {
        Map<String, String> placeholders = blueprint.nodes().stream().collect(Collectors.toMap(node -> node, node -> node));
        this.draft = new ClusterConfig(blueprint.name(), Uuid.randomUuid().toString(), new Addresses(placeholders), blueprint.nodes(),
                blueprint.profile(), blueprint.registryUrl(), blueprint.dataset()).inDomain(domain);
        this.lobby = lobby;
        this.own = new Member(self.nameBeside(List.of()), self.address(), here);
        addresses(List.of(own));
    }

    /**
     * Returns what to do next, once all nodes are live.
     *
     * @param within how long they may take to start
     */
    public String run(Duration within) {
        check(own, false);
        lobby.say("This host is node %s of cluster %s: profile %s, volumes in %s.".formatted(
                own, draft.name(), draft.profile(), draft.dataset().map(name -> "ZFS dataset " + name).orElse("plain directories")));
        int others = draft.voters().size() - 1;
        if (others > 0) {
            lobby.gather(own.address(), others, "the " + others + " other hosts", this::admit);
        }

        Addresses addresses = addresses(members());
        ClusterConfig config = new ClusterConfig(draft.name(), draft.clusterId(), addresses, List.copyOf(addresses.byNode().keySet()),
                draft.profile(), draft.registryUrl(), draft.dataset()).secured(true).inDomain(draft.domain()).reservingMemory()
                .withGuestless(guestless());
        sayPaths();
        install(config);
        start(config, within);
        return "Cluster %s runs on %s, with access control. Its authority's key is on %s, in %s.%n".formatted(
                config.name(), String.join(", ", config.nodes()), own.node(), UnitFolder.FOLDER.secrets().folder())
                + (config.isAlone() ? "Nothing can fail over until './holdfast invite' has added two more hosts.%nNext: ".formatted()
                        : "Next, on any of them: ")
                + "./holdfast guest add infra/examples/web-server.yaml";
    }

    private Member admit(Greeting greeting, Machine machine) {
        if (greeting.kind() == Greeting.Kind.REPLACEMENT) {
            throw Failure.badInput("--replace: cluster " + draft.name() + " is only being made. Leave the option out");
        }
        List<Member> others = members();
        Member member = new Member(greeting.nameBeside(others.stream().map(Member::node).toList()), greeting.address(), machine);
        addresses(Stream.concat(others.stream(), Stream.of(member)).toList());
        boolean isGuestless = greeting.wish() == GuestsWish.NO_GUESTS;
        if (isGuestless && guestless().size() >= draft.voters().size() / 2) {
            throw Failure.badInput("--no-guests: %s joined so already, and most of the %d voters must take guests. Leave the option out"
                    .formatted(String.join(", ", GuestlessVoter.names(guestless())), draft.voters().size()));
        }
        check(member, isGuestless);
        for (Member other : others) {
            member.probe(other.address(), PortCheck.OF_VOTER);
            other.probe(member.address(), PortCheck.OF_VOTER);
        }
        if (isGuestless) {
            measured.put(member, member.measure(lobby::say));
        }
        return member;
    }

    /** Among the machines that are still there. */
    private List<GuestlessVoter> guestless() {
        return members().stream().filter(measured::containsKey).map(measured::get).sorted(Comparator.comparing(GuestlessVoter::name)).toList();
    }

    private void check(Member member, boolean isGuestless) {
        member.check(draft.dataset(), isGuestless, PortCheck.OF_VOTER, 0).ifPresent(networks -> hosts.put(member, new PathSurvey.Host(
                member.node(), LocalNetwork.resolve(member.address()).getHostAddress(), networks, member::reachesGuardPort)));
    }

    private void sayPaths() {
        if (!draft.isAlone() && hosts.keySet().containsAll(members())) {
            List<PathSurvey.Host> all = members().stream().map(hosts::get).sorted(Comparator.comparing(PathSurvey.Host::node)).toList();
            PathSurvey survey = new PathSurvey();
            all.forEach(one -> all.subList(all.indexOf(one) + 1, all.size()).forEach(other -> survey.compare(one, other)));
            survey.lines("the nodes").forEach(lobby::say);
        }
    }

    private List<Member> members() {
        return Stream.concat(Stream.of(own), lobby.members().stream()).toList();
    }

    /** @throws InvalidConfig if one is malformed, or there twice */
    private static Addresses addresses(List<Member> members) {
        return new Addresses(new TreeMap<>(members.stream().collect(Collectors.toMap(Member::node, Member::address))));
    }

    private void install(ClusterConfig config) {
        try {
            bundles(config).forEach(Member::install);
        } catch (IOException | Failure failed) {
            throw Failure.failed("no cluster was made: " + failed.getMessage() + ". Begin again with './holdfast create'", failed);
        }
    }

    /** Each machine gets its own node's folder, and this one the authority as well. */
    private Map<Member, FileBundle> bundles(ClusterConfig config) throws IOException {
        ClusterFolder scratch = new ClusterFolder(FileBundle.scratchFolder());
        try {
            new ClusterInit(scratch).create(config);
            for (String user : ClusterSecrets.USERS) {
                Files.deleteIfExists(scratch.secrets().passwordOf(user));
            }
            Map<Member, FileBundle> bundles = new LinkedHashMap<>();
            for (Member member : lobby.members()) {
                bundles.put(member, FileBundle.read(scratch.root(), scratch.clusterYaml(), scratch.node(member.node()).root()));
            }
            bundles.put(own, FileBundle.read(
                    scratch.root(), scratch.clusterYaml(), scratch.node(own.node()).root(), scratch.secrets().folder()));
            return bundles;
        } finally {
            FileBundle.delete(scratch.root());
        }
    }

    private void start(ClusterConfig config, Duration within) {
        members().forEach(Member::start);
        lobby.say("The nodes are starting. If this is interrupted, './holdfast up' on " + own.node() + " completes it.");
        Startup.await(within, left -> new BringUp(config, UnitFolder.FOLDER, lobby::say).run(left));
    }
}
