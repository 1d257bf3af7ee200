package dev.holdfast.simulator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderAndRulesTest extends PlannedCluster {

    private static final GuestSpec APP = on("a", "app").with(GuestSpec::after, List.of("db"));

    @Test
    void aGuestStartsAfterItsDatabaseAlsoAtAFailoverAndIsNotStoppedForIt() {
        assertThat(declare(APP)).contains("names db, and there is no such guest yet");
        assertThat(status()).contains("app waits: it starts after db answers, or after 5 m");
        declare(on("a", "db"));
        run.act(new Action.PowerOff("a"));
        pass(40);
        ask(new OperatorCommand.RequestStop("db"));

        assertThat(story()).startsWith("+db +app").endsWith("+db +app -db");
    }

    @Test
    void afterEndsAtItsLimitAndRequiresNever() {
        declare(
                APP.with(GuestSpec::afterLimit, Duration.ofSeconds(20)),
                on("b", "job").with(GuestSpec::requires, List.of("db")).with(GuestSpec::afterLimit, Duration.ZERO));
        assertThat(story()).isEmpty();
        pass(10);
        declare(on("c", "db"));
        ask(new OperatorCommand.RequestStop("db"));

        assertThat(story()).isEqualTo("+app +db +job -job -db");
    }

    @Test
    void whatCanNeverBeMetIsRefused() {
        declare(
                APP,
                with(on("a", "one"), NodeRules::together, "two"),
                with(on("b", "x"), NodeRules::apart, "y", "app"),
                with(on("c", "y"), NodeRules::apart, "app"));

        assertThat(declare(on("a", "db").with(GuestSpec::requires, List.of("app"))))
                .startsWith("refused")
                .contains("circle: db after app after db");
        assertThat(declare(with(on("a", "two"), NodeRules::apart, "one")))
                .startsWith("refused: rule together binds two, one");
        assertThat(declare(with(on("a", "z"), NodeRules::apart, "x", "y", "app")))
                .startsWith("refused: rule apart needs more nodes");
        assertThat(ask(new OperatorCommand.RenameGuest("y", "w", true)))
                .startsWith("refused: the order or the rules of x name y");
    }

    @Test
    void theForecastKnowsThatAStrictRuleLeavesNoNode() {
        declare(with(on("a", "x"), NodeRules::apart, "y", "z"), on("b", "y"), on("c", "z"));
        assertThat(status()).contains("if a fails, x cannot start: b has y (rule apart), c has z (rule apart)");
        run.act(new Action.PowerOff("a"));
        pass(40);

        assertThat(places("x", "y", "z")).isEqualTo("-bc");
        assertThat(status()).contains("x waits: no node can take it: b has y (rule apart)");
    }

    @Test
    void aRuleDoesNotPromoteAMuchOlderReplicaUnasked() {
        declare(with(on("a", "x"), NodeRules::apart, "y"), on("b", "y"));
        run.act(new Action.CutReplication("a", "c"));
        pass(60);
        run.act(new Action.PowerOff("a"));
        pass(40);

        assertThat(guest("x").waiting().reason())
                .startsWith("b has y (rule apart), and holds a much newer replica than c");
    }

    @Test
    void aMissingPredecessorCostsARunningGuestNothing() {
        declare(on("a", "app"));
        assertThat(declare(APP.with(GuestSpec::requires, List.of("dbb")))).startsWith("refused: requires names dbb");
        declare(APP);
        ask(new OperatorCommand.Switchover("app", "b"));

        assertThat(places("app")).isEqualTo("b");
    }

    @Test
    void aPreferredRuleChoosesButKeepsNoGuestDown() {
        declare(
                on("b", "y"),
                on("c", "z"),
                with(Guests.named("w"), NodeRules::preferTogether, "z"),
                with(on("a", "x"), NodeRules::preferApart, "y", "z"));
        run.act(new Action.PowerOff("a"));
        pass(40);

        assertThat(places("w", "x")).matches("c[bc]");
    }

    @Test
    void aNewRuleIsMetByAMoveAndTheGroupThenMovesAsOne() {
        declare(on("a", "x"), on("b", "y"));
        declare(with(on("a", "x"), NodeRules::together, "y"));
        assertThat(places("x", "y")).isEqualTo("bb");
        ask(new OperatorCommand.Switchover("y", "c"));
        pass(60);

        assertThat(places("x", "y")).isEqualTo("cc");
        assertThat(run.decided(GuestEvent.MoveBegun.class)).hasSize(3);
    }

    /** A restore or an import allows a guest only on the node that got its data, until it has run there. */
    @Test
    void aGuestMakesWayForOneThatMustRunApartAndIsAllowedNowhereElse() {
        declare(with(on("a", "x"), NodeRules::apart, "y"));
        declare(with(Guests.named("y"), NodeRules::allowed, "a"));
        pass(30);

        assertThat(places("x", "y")).matches("[bc]a");
        assertThat(story()).isIn("+x -x +x +y", "+x -x +y +x");
    }

    @Test
    void theHigherPriorityIsPlacedFirstAndLendsItselfToWhatItNeeds() {
        declare(
                on("a", "archive"),
                on("a", "db"),
                on("a", "web").with(GuestSpec::after, List.of("db")).with(GuestSpec::priority, 5));
        run.act(new Action.PowerOff("a"));
        pass(40);

        assertThat(run.decided(GuestEvent.PromoteReplica.class))
                .extracting("guest")
                .containsExactly("db", "web", "archive");
    }

    @Test
    void loadDecidesStartsAndBalancingRestartsNoProgramUnlessItIsToldTo() {
        declare(Guests.named("w"), Guests.named("x"), Guests.named("y"), Guests.named("z"));
        run.act(new Action.Uses("w", new Usage(4000, 0)));
        run.act(new Action.Uses("z", new Usage(4000, 0)));
        ask(new OperatorCommand.SetBalancing(new BalancePolicy(30, 50, Duration.ZERO, Duration.ZERO, 5, false)));
        pass(30);
        ask(new OperatorCommand.SetBalancing(
                new BalancePolicy(30, 50, Duration.ofSeconds(30), Duration.ZERO, 5, true)));
        pass(20);
        assertThat(places("w", "x", "y", "z")).isEqualTo("abca");
        pass(60);
        declare(Guests.named("new").with(GuestSpec::limits, new ResourceLimits(null, 1000)));

        assertThat(places("w", "x", "y", "z", "new")).isEqualTo("bbcac");
    }
}
