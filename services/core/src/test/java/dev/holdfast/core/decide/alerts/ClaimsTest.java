package dev.holdfast.core.decide.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.event.AttentionEvent.ClaimEnded;
import dev.holdfast.core.message.OperatorCommand.ClaimTrouble;
import dev.holdfast.core.message.OperatorCommand.ReleaseTrouble;
import dev.holdfast.core.message.OperatorCommand.RemoveGuest;
import dev.holdfast.core.message.OperatorCommand.Request;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who works on what. Alerts are off here. */
class ClaimsTest {

    private static final Subject C = Subject.node("c");

    private final Cluster cluster = Cluster.ofThree();

    @Test
    void aSecondPersonIsToldWhoWorksOnItAndSinceWhen() {
        cluster.crashUntilFenced("c");
        ask("nightshift", new ClaimTrouble(C, false));
        cluster.beatsFor(Duration.ofSeconds(200));

        assertThat(ask("dayshift", new ClaimTrouble(C, false)))
                .isEqualTo(
                        "refused: nightshift has worked on node c since 1970-01-01 00:00 UTC (3 m); talk to them, or take over");
        assertThat(ask("dayshift", new ClaimTrouble(C, true)))
                .isEqualTo("accepted: dayshift works on node c instead of nightshift");
        assertThat(cluster.state().attention().claims()).extracting(Claim::who).containsExactly("dayshift");
        assertThat(cluster.events(AlertOrdered.class)).isEmpty();
    }

    @Test
    void onlyItsHolderReleasesAClaimFromWhicheverMachine() {
        ask("nightshift (proven; says console)", new ClaimTrouble(C, false));

        assertThat(ask("dayshift (proven; says nightshift)", new ReleaseTrouble(C)))
                .startsWith("refused: nightshift has");
        assertThat(ask("nightshift (proven; says root@a)", new ReleaseTrouble(C)))
                .startsWith("accepted");
        assertThat(ask("nightshift", new ReleaseTrouble(C))).isEqualTo("refused: nobody works on node c");
    }

    @Test
    void aClaimEndsWhenItsSubjectHasBeenWellForTenMinutes() {
        cluster.crashUntilFenced("c");
        ask("nightshift", new ClaimTrouble(C, false));
        ask("nightshift", new ClaimTrouble(Subject.CLUSTER, false));
        cluster.beatsFor(Duration.ofMinutes(11));
        cluster.reboot("c");
        cluster.beatsFor(Duration.ofSeconds(590));
        assertThat(cluster.events(ClaimEnded.class)).isEmpty();
        cluster.beatsFor(Duration.ofSeconds(15));

        assertThat(cluster.events(ClaimEnded.class))
                .extracting(ClaimEnded::reason)
                .containsExactly("it is well again", "it is well again");
    }

    @Test
    void aClaimEndsAfterADay() {
        cluster.crashUntilFenced("c");
        ask("nightshift", new ClaimTrouble(C, false));
        cluster.beatsFor(Duration.ofSeconds(2));
        cluster.alertClockJumps(Duration.ofHours(24));
        cluster.beatsFor(Duration.ofSeconds(2));

        assertThat(cluster.last(ClaimEnded.class).reason()).isEqualTo("the claim is 24 h old");
    }

    @Test
    void aGuestIsNotTheNodeOfItsNameAndItsClaimEndsWithIt() {
        assertThat(ask("dayshift", new ClaimTrouble(Subject.guest("c"), false))).isEqualTo("refused: no guest 'c'");
        cluster.declare(Guests.named("c"));
        ask("nightshift", new ClaimTrouble(C, false));
        assertThat(ask("dayshift", new ClaimTrouble(Subject.guest("c"), false))).startsWith("accepted");

        cluster.ask(new RemoveGuest("c", false));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(3));

        assertThat(cluster.state().attention().claims())
                .extracting(Claim::subject)
                .containsExactly(C);
    }

    @Test
    void claimsAndTheirTextsAreLimited() {
        IntStream.range(0, Claims.MOST).forEach(i -> {
            cluster.declare(Guests.named("web" + i));
            ask("x" + "\uD83D\uDE00".repeat(500), new ClaimTrouble(Subject.guest("web" + i), false));
        });

        assertThat(ask("dayshift", new ClaimTrouble(C, false))).startsWith("refused: 100 subjects are claimed");
        assertThat(cluster.state().attention().claims().getFirst().who())
                .isEqualTo("x" + "\uD83D\uDE00".repeat(239) + "...");
    }

    private String ask(String who, Request request) {
        return cluster.ask(who, request, null).summary();
    }
}
