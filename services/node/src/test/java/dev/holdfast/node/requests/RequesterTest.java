package dev.holdfast.node.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.messaging.security.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RequesterTest {

    @Test
    void aNodeAsksForItsOwnDrainAndNoOther() {
        Requester b = new Requester.Machine("b");
        assertThat(b.refusal(command(new OperatorCommand.ShutdownNode("b", ShutdownPolicy.FAILOVER, false)))).isEmpty();
        assertThat(b.refusal(command(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.FAILOVER, false)))).isPresent();
        assertThat(b.refusal(command(new OperatorCommand.ConfirmOff("b")))).isPresent();
        assertThat(b.refusal(Optional.empty())).isPresent();
    }

    @Test
    void aNodeAsksForATestOfItsOwnFencingButCutsNoOther() {
        Requester b = new Requester.Machine("b");
        assertThat(b.refusal(command(new OperatorCommand.TestFencing("b", "bmc")))).isEmpty();
        assertThat(b.refusal(command(new OperatorCommand.TestFencing("a", "bmc")))).isPresent();
        assertThat(b.refusal(command(new OperatorCommand.CutPower("b", true)))).isPresent();
    }

    @Test
    void whatCanLoseDataOrRunAGuestTwiceTakesAnAdministrator() {
        List<Optional<Record>> grave = List.of(
                command(new OperatorCommand.ConfirmOff("a")), command(new OperatorCommand.AcceptLoss("db")),
                command(new OperatorCommand.RemoveGuest("db", false)), command(new OperatorCommand.DropDivergent("db", "a", "x")),
                command(new OperatorCommand.PauseReplication("db")), Optional.empty());
        assertThat(grave).allSatisfy(body -> {
            assertThat(new Requester.User("night", Role.OPERATE).refusal(body)).isPresent();
            assertThat(new Requester.User("day", Role.ADMINISTRATE).refusal(body)).isEmpty();
        });
    }

    @Test
    void whoOperatesMayClaimTestAndSilenceButNotTurnAlertsOnOrOff() {
        Requester night = new Requester.User("night", Role.OPERATE);
        assertThat(List.of(
                        new OperatorCommand.ClaimTrouble(Subject.CLUSTER, true), new OperatorCommand.ReleaseTrouble(Subject.CLUSTER),
                        new OperatorCommand.RequestBackup("db"), new OperatorCommand.RequestProof("db", null),
                        new OperatorCommand.TestAlert(null), new OperatorCommand.SilenceAlerts(Duration.ofHours(1))))
                .allSatisfy(request -> assertThat(night.refusal(command(request))).isEmpty());
        assertThat(night.refusal(command(new OperatorCommand.EnableAlerts(null)))).isPresent();
        assertThat(night.refusal(command(new OperatorCommand.DisableAlerts()))).isPresent();
    }

    @Test
    void theProvenNameIsAddedAndWhatWasSeenIsKept() {
        Seen seen = new Seen("cluster-1", null, null);
        OperatorCommand named = (OperatorCommand) new Requester.User("day", Role.ADMINISTRATE)
                .named(new OperatorCommand("id", "root@a", "", Instant.EPOCH, new OperatorCommand.ConfirmOff("a"), seen))
                .orElseThrow();
        assertThat(named.seen()).isEqualTo(seen);
        assertThat(Claim.personOf(named.who())).isEqualTo("day");
    }

    @Test
    void aSpecificationKeepsAllButItsAuthor() {
        Function<String, GuestSpecChange> by =
                who -> new GuestSpecChange("id", who, "", Instant.EPOCH, null, null, true, List.of("port from 1 to 2"), null, true);

        assertThat(new Requester.User("day", Role.ADMINISTRATE).named(by.apply("root@a")))
                .contains(by.apply("day (proven; says root@a)"));
    }

    private static Optional<Record> command(OperatorCommand.Request request) {
        return Optional.of(new OperatorCommand("id", "who", "", Instant.EPOCH, request));
    }
}
