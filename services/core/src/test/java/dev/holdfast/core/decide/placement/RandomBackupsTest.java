package dev.holdfast.core.decide.placement;

import static dev.holdfast.core.decide.BackedUpCluster.DAILY;
import static dev.holdfast.core.decide.BackedUpCluster.SAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.decide.BackedUpCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.BackupEvent.BackupFailureFiled;
import dev.holdfast.core.event.BackupEvent.BackupFiled;
import dev.holdfast.core.event.BackupEvent.BackupLate;
import dev.holdfast.core.event.BackupEvent.BackupOrderWithdrawn;
import dev.holdfast.core.event.BackupEvent.BackupRequestGivenUp;
import dev.holdfast.core.event.BackupEvent.BackupRequested;
import dev.holdfast.core.event.BackupEvent.BackupRulesFailed;
import dev.holdfast.core.event.BackupEvent.BackupWaiting;
import dev.holdfast.core.event.BackupEvent.MakeBackup;
import dev.holdfast.core.event.BackupEvent.ProofFiled;
import dev.holdfast.core.event.BackupEvent.ProveBackup;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.BackupFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.RequestBackup;
import dev.holdfast.core.message.OperatorCommand.RequestProof;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Three guests, with nodes that fail and people who ask and change things at random. */
class RandomBackupsTest {

    private static final List<String> GUESTS = List.of("db", "mail", "web");
    private static final List<String> NODES = List.of("a", "b", "c");

    private final Random random = new Random(18);
    private final BackedUpCluster world = new BackedUpCluster(DAILY);
    private final Cluster cluster = world.cluster;

    @Test
    void eachOrderAndEachRequestEndsOnceAndAllIsWellWhenTheFaultsEnd() {
        GUESTS.forEach(this::declare);
        for (int step = 0; step < 1_500; step++) {
            act(GUESTS.get(random.nextInt(3)), NODES.get(random.nextInt(3)));
            cluster.orders.carryOutAll();
            world.passes(Duration.ofSeconds(random.nextInt(10) == 0 ? random.nextInt(7_200) : random.nextInt(30)));
            assertThat(cluster.state().guests().values().stream()
                            .map(guest -> guest.backupsOrNone().order())
                            .filter(Objects::nonNull))
                    .extracting(BackupOrder::node)
                    .doesNotHaveDuplicates();
        }
        NODES.forEach(node -> cluster.ask(new OperatorCommand.EndMaintenance(node)));
        GUESTS.forEach(guest -> cluster.declare(Guests.named(guest).with(GuestSpec::backup, DAILY)));
        cluster.orders.carryOutAll();
        for (int step = 0; step < 20; step++) {
            world.passes(step < 10 ? Duration.ofHours(4) : Duration.ZERO);
            GUESTS.forEach(guest -> answer(guest, true));
        }

        assertThat(cluster.state().guests().values()).allSatisfy(guest -> {
            assertThat(BackupFindings.problems(cluster.state(), guest)).isEmpty();
            assertThat(BackedUpCluster.good(guest.backups())).isPresent();
        });
        assertThat(cluster.events(BackupRulesFailed.class)).isEmpty();
        ordersAndRequestsEndOnce();
        noBackupIsOrderedWhereItsGuestMayRun();
    }

    private void declare(String guest) {
        BackupPolicy policy = BackupPolicy.builder()
                .set(BackupPolicy::to, random.nextInt(4) == 0 ? "attic" : "vault")
                .set(BackupPolicy::every, Duration.ofMinutes(1 + random.nextInt(60)))
                .set(BackupPolicy::prove, random.nextInt(4) == 0 ? null : Duration.ofMinutes(1 + random.nextInt(120)))
                .build();
        cluster.declare(Guests.named(guest).with(GuestSpec::backup, random.nextInt(8) == 0 ? null : policy));
    }

    private void act(String guest, String node) {
        switch (random.nextInt(30)) {
            case 0, 1 -> declare(guest);
            case 2 -> cluster.ask(new OperatorCommand.RemoveGuest(guest, false));
            case 3 -> cluster.ask(new OperatorCommand.RequestStop(guest));
            case 4 -> cluster.ask(new OperatorCommand.Switchover(guest, node));
            case 5 -> cluster.ask(new OperatorCommand.BeginMaintenance(node));
            case 6, 7, 8 -> cluster.ask(new OperatorCommand.EndMaintenance(node));
            case 9 -> cluster.restart(node);
            case 10 -> cluster.ask(new RequestProof(guest, random.nextBoolean() ? null : "0000"));
            case 11, 12 -> {
                cluster.ask(new RequestBackup(guest));
                if (cluster.last(CommandAnswered.class).accepted()
                        && cluster.guest(guest).isWanted()
                        && random.nextInt(4) > 0) {
                    world.snapshotTaken();
                }
            }
            default -> answer(guest, random.nextInt(3) > 0);
        }
    }

    private void answer(String guest, boolean well) {
        BackupOrder order = cluster.guest(guest) == null
                ? null
                : cluster.guest(guest).backupsOrNone().order();
        if (order == null) {
            return;
        }
        if (order.kind() == BackupOrder.Kind.PROVE) {
            Verdict otherwise = random.nextBoolean() ? Verdict.FAILED : Verdict.NOT_PROVEN;
            cluster.report(
                    BackedUpCluster.proofReport(guest, order, well ? Verdict.PROVEN : otherwise, order.backup()));
        } else {
            cluster.report(
                    well
                            ? BackedUpCluster.madeReport(guest, order, SAFE)
                            : BackedUpCluster.failedReport(guest, order, BackupFailure.Kind.OTHER, "at random"));
        }
    }

    private void ordersAndRequestsEndOnce() {
        List<Object> begun = new ArrayList<>();
        List<Object> ended = new ArrayList<>();
        for (BackupEvent event : cluster.events(BackupEvent.class)) {
            switch (event) {
                case BackupEvent.BackupTimeNoted _ -> {}
                case BackupRequested e -> begun.add(e.request().commandId());
                case MakeBackup e -> begun.add(e.order().number());
                case ProveBackup e -> begun.add(e.order().number());
                case BackupRequestGivenUp e -> ended.add(e.commandId());
                case BackupOrderWithdrawn e -> ended.add(e.order());
                case BackupFiled e -> Collections.addAll(ended, e.order(), e.commandId());
                case BackupFailureFiled e -> Collections.addAll(ended, e.order(), e.commandId());
                case ProofFiled e -> Collections.addAll(ended, e.order(), e.commandId());
                case BackupWaiting _, BackupLate _, BackupRulesFailed _ -> {}
            }
        }
        ended.removeIf(Objects::isNull);
        assertThat(ended).hasSizeGreaterThan(300).containsExactlyInAnyOrderElementsOf(begun);
    }

    private void noBackupIsOrderedWhereItsGuestMayRun() {
        Map<String, String> startedOn = new HashMap<>();
        for (Event event : cluster.events()) {
            if (event instanceof GuestEvent.StartGuest start) {
                startedOn.put(start.guest(), start.node());
            } else if (event instanceof MakeBackup make) {
                assertThat(make.order().node()).isNotEqualTo(startedOn.get(make.guest()));
            }
        }
    }
}
