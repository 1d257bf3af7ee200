package dev.holdfast.lab.bench.mirror;

import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** What the loss of its mirror's node costs a machine, alone and with others. */
record NodeLosses(MirroredMachine machine, Consumer<Fields> results) {

    private static final int UNMIRRORED_EVERY = 25;
    /** The mirror's node is killed, falls silent, or is stopped in order, by the number of the run. */
    void mirror(int run) throws IOException {
        String mirror = machine.mirror();
        try (Committer client = machine.load()) {
            String how = List.of("is killed", "falls silent", "is stopped").get(run % 3);
            long begun = System.nanoTime();
            if (run % 3 == 2) {
                nodes().stopNode(mirror, MirroredMachine.PATIENCE);
            } else {
                pull(mirror, run % 3 == 1);
            }
            machine.await("another mirror", guest -> guest.completeMirror().isPresent() && !guest.isMirroredOn(mirror));
            long inSync = (System.nanoTime() - begun) / 1_000_000;
            client.awaitCommit();
            results.accept(machine.judged(
                    Fields.of("what", "the mirror's node " + how)
                            .and("silentMs", client.longestSilence())
                            .and("inSyncMs", inSync),
                    client));
        }
        restore();
    }

    /** The owner is killed or falls silent, and is switched on once the machine has started elsewhere. */
    void owner(int run) throws IOException {
        if (run % UNMIRRORED_EVERY == 0) {
            machine.unmirror();
            try (Committer client = machine.load()) {
                machine.replicate();
                results.accept(failOver("the owner is lost without a mirror", run / UNMIRRORED_EVERY % 2 == 1, client)
                        .and("rowsLostUnmirrored", client.lost()));
            }
        }
        machine.mirror();
        try (Committer client = machine.load()) {
            boolean silently = run % 2 == 1;
            results.accept(machine.judged(
                    failOver(silently ? "the owner falls silent" : "the owner is killed", silently, client), client));
        }
    }

    private Fields failOver(String what, boolean silently, Committer client) throws IOException {
        LastWriter owner = machine.guest().lastWriter();
        Waiting.pause(Duration.ofMillis(ThreadLocalRandom.current().nextInt(500, 1500)));
        long begun = System.nanoTime();
        pull(owner.node(), silently);
        int commits = client.commits();
        machine.await("a failover", guest -> guest.lastWriter().epoch() > owner.epoch());
        long started = (System.nanoTime() - begun) / 1_000_000;
        restore();
        client.awaitCommit();
        return Fields.of("what", what)
                .and("commits", commits)
                .and("startedMs", started)
                .and("silentMs", client.longestSilence());
    }

    /** The owner follows within 5 s, and stays off until the machine runs without it, or says that it waits. */
    void mirrorThenOwner(int run) throws IOException {
        String mirror = machine.mirror();
        LastWriter owner = machine.guest().lastWriter();
        try (Committer client = machine.load()) {
            pull(mirror, run % 2 == 1);
            Waiting.pause(Duration.ofMillis(ThreadLocalRandom.current().nextInt(5000)));
            pull(owner.node(), false);
            recover("the mirror's node, then the owner", owner, client);
        }
    }

    void all() throws IOException {
        machine.mirror();
        LastWriter owner = machine.guest().lastWriter();
        try (Committer client = machine.load()) {
            nodes().kill(nodes().config().nodes().toArray(String[]::new));
            recover("all three nodes", owner, client);
        }
    }

    private void recover(String what, LastWriter owner, Committer client) throws IOException {
        nodes().links().healAll();
        nodes().config().nodes().stream()
                .filter(node -> !node.equals(owner.node()))
                .forEach(nodes()::startNode);
        machine.await(
                "a failover, or the reason for none",
                guest -> guest.lastWriter().epoch() > owner.epoch()
                        || guest.waiting() != null && guest.waiting().reason().contains("no mirror was in sync"));
        boolean waited = machine.guest().lastWriter().epoch() == owner.epoch();
        restore();
        results.accept(machine.judged(
                Fields.of("what", what + (waited ? ": it waited for the owner" : ": it failed over")), client));
    }

    private void pull(String node, boolean silently) throws IOException {
        if (silently) {
            nodes().links().silence(node);
        }
        nodes().kill(node);
    }

    private void restore() throws IOException {
        nodes().links().healAll();
        new BringUp(nodes(), _ -> {}).run(MirroredMachine.PATIENCE);
        machine.cluster().awaitWhole();
        machine.await("one volume", guest -> guest.liveCopies().size() == 1);
    }

    private LocalCluster nodes() {
        return machine.cluster().local();
    }
}
