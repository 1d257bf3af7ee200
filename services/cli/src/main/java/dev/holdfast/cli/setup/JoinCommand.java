package dev.holdfast.cli.setup;

import java.util.Optional;
import dev.holdfast.setup.join.ReturningHost;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.setup.closing.ClosingStage;
import dev.holdfast.setup.join.Greeting;
import dev.holdfast.setup.join.Joiner;
import dev.holdfast.setup.join.LocalMachine;
import dev.holdfast.setup.join.LocalNetwork;
import dev.holdfast.setup.join.Systemd;
import dev.holdfast.setup.node.GuestsWish;
import dev.holdfast.setup.pairing.Invitation;
import dev.holdfast.setup.pairing.JoinCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Answers the code that another machine printed. */
@Command(
        name = "join",
        description = {
            "Join this host to a cluster.",
            "Use the line that 'create', 'invite' or 'security enable' printed on another host.",
        },
        footer = {
            "  ./holdfast join 10.0.0.1 CODE",
            "  ./holdfast join 10.0.0.1 CODE --no-guests      a small host beside two servers, which only votes",
            "  ./holdfast join 10.0.0.1 CODE --replace b      replace the lost host of node b",
        })
public final class JoinCommand extends Verb implements TopCommand {

    @Parameters(index = "0", paramLabel = "HOST", description = "Address of the host that printed the code.")
    private String inviter;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "CODE",
            description = "The code. Give - to read it from standard input and keep it out of the process list.")
    private List<String> code;

    @Option(names = "--node", paramLabel = "NODE", description = "Name of this host's node. Default: its host name")
    private String node;

    @Option(names = "--replace", paramLabel = "NODE", description = "Replace this node's lost host, at the same address.")
    private String replace;

    @Option(names = "--no-guests", description = "Only vote: run no guests and hold no replicas. The host needs no pool and no QEMU.")
    private boolean noGuests;

    @Option(names = "--keep-volumes", description = "For an old host after a takeover: keep its data, as branches where it is newer.")
    private boolean keepVolumes;

    @Option(names = "--with-guests", description = "With --replace: take guests, also if the host before this one only voted.")
    private boolean withGuests;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "IPv4 address or host name at which other hosts reach this one. "
                    + "Default: the local address of the route to HOST")
    private String address;

    @Override
    public Integer call() {
        requireFolderOfUnit();
        if (node != null && replace != null) {
            throw Failure.badInput("--node " + node + ": a replacement keeps the name " + replace + ". Leave --node out");
        }
        if (keepVolumes && (node != null || replace != null)) {
            throw Failure.badInput("--keep-volumes: the host keeps the name of its node. Leave --node and --replace out");
        }
        GuestsWish wish = GuestsWish.of(noGuests, withGuests);
        if (wish != GuestsWish.UNSAID && NodeHere.find().isPresent()) {
            throw Failure.badInput("this host has a node already. Whether a node takes guests changes only when its host is "
                    + "replaced: see 'Make it a full node' in the manual's nodes.md");
        }
        JoinCode parsed = JoinCode.parse(code.equals(List.of("-")) ? Objects.requireNonNullElse(IO.readln(), "") : String.join("", code));
        Systemd.requireUnit();
        if (ClosingStage.of(UnitFolder.FOLDER) != ClosingStage.NONE) {
            throw Failure.failed("'./holdfast security enable' was started on this host. "
                    + "Run it here again, and run 'join' on the other hosts");
        }
        try (LocalMachine here = new LocalMachine(screen()::progress)) {
            InetSocketAddress to = new InetSocketAddress(LocalNetwork.resolve(inviter), Invitation.PORT);
            if (NodeHere.find().isEmpty() && !noGuests) {
                WatchdogOffer.ask(screen()::progress).ifPresent(here::useWatchdog);
            }
            Optional<ReturningHost> returning = keepVolumes ? Optional.of(ReturningHost.stopped()) : Optional.empty();
            returning.ifPresent(here::keepVolumesOf);
            returning.flatMap(ReturningHost::warning).ifPresent(screen()::progress);
            Joiner.Result result = Joiner.join(to, parsed, found -> greeting(address == null ? found : address, returning).with(wish), here);
            return done(result.text(), Fields.of("name", result.cluster()).and("node", result.node()));
        }
    }

    private Greeting greeting(String own, Optional<ReturningHost> returning) {
        if (returning.isPresent()) {
            return returning.get().greeting(own);
        }
        return NodeHere.find().map(Greeting::of).orElseGet(() -> replace == null
                ? Greeting.ofNew(node, own)
                : new Greeting(Greeting.Kind.REPLACEMENT, replace, own, "", false));
    }
}
