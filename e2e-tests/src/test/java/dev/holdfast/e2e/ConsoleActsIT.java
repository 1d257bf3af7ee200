package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.GuestRequested;
import dev.holdfast.core.event.GuestEvent.LossAccepted;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.NodeEvent.MaintenanceBegun;
import dev.holdfast.core.event.NodeEvent.MaintenanceEnded;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The console's acts on a real cluster. The node that is lost is stopped in an orderly way, after its guest: the log then
 * neither fences it nor gives up its data, so no step races against a timeout.
 */
@Order(22)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleActsIT {

    private static final String GUEST = "ward-db";
    private static final String GUEST_PAGE = "/guest?name=" + GUEST;
    private static final String WHO = "nightshift";
    private static final Duration CHECK = Duration.ofSeconds(90);

    private TestCluster cluster;
    private ConsoleProcess console;
    private Browser browser;
    private ConsolePage page;

    @BeforeAll
    void start() throws Exception {
        Browser.orSkip();
        cluster = TestCluster.withDatabase(GUEST, Duration.ofSeconds(3));
        console = new ConsoleProcess(
                cluster.folder(), "--data", cluster.machines().data().toString());
        browser = Browser.start(cluster.folder().resolve("browser"));
        page = new ConsolePage(browser.newTab());
        page.tab().open(console.address());
        page.await("#verdict");
    }

    @BeforeEach
    void allNodesHoldTheData() {
        cluster.awaitCalm();
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {browser, console, cluster}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    @Order(1)
    void maintenanceMovesTheGuestAwayAndEnds() throws Exception {
        String owner = cluster.owner();
        assertThat(ask(page, "/node?name=" + owner, "maintenance-on")).contains("Moves to another node: " + GUEST);
        assertThat(page.text("#act button.danger")).isEqualTo("Begin maintenance");
        assertThat(send(page, "a new fan")).contains("Accepted", owner + " is in maintenance");
        cluster.awaitAnsweringElsewhere(owner);

        assertThat(ask(page, "/node?name=" + owner, "maintenance-off")).contains("takes guests again");
        assertThat(send(page, "the fan is in")).contains("Accepted", owner + " takes guests again");

        assertThat(logged("a new fan").request()).isEqualTo(new OperatorCommand.BeginMaintenance(owner));
        assertThat(logged("the fan is in").request()).isEqualTo(new OperatorCommand.EndMaintenance(owner));
        assertThat(cluster.events(MaintenanceBegun.class)).containsExactly(new MaintenanceBegun(owner));
        assertThat(cluster.events(MaintenanceEnded.class)).containsExactly(new MaintenanceEnded(owner));
    }

    @Test
    @Order(2)
    void aGuestIsStoppedAndStartedWithoutItsNodeAndAnOldFormFencesNobody() throws Exception {
        String owner = cluster.owner();
        assertThat(ask(page, GUEST_PAGE, "stop")).contains("stops on node " + owner, "Its users lose the service");
        assertThat(page.text("#act button.danger")).isEqualTo("Stop " + GUEST);
        assertThat(send(page, "the ward is closed")).contains("Accepted", "stopping " + GUEST);
        stopNodeAfterGuest(owner);

        assertThat(ask(page, GUEST_PAGE, "start")).contains("does not start yet", "its newest volume is on " + owner);
        assertThat(send(page, "the ward is open")).contains("Accepted", "starting " + GUEST);
        assertThat(logged("the ward is closed").request()).isEqualTo(new OperatorCommand.RequestStop(GUEST));
        assertThat(logged("the ward is open").request()).isEqualTo(new OperatorCommand.RequestStart(GUEST));
        assertThat(cluster.events(GuestRequested.class))
                .endsWith(
                        new GuestRequested(GUEST, RequestedState.STOPPED),
                        new GuestRequested(GUEST, RequestedState.STARTED));

        String question = ask(page, GUEST_PAGE, "accept-loss");
        assertThat(page.text(".act .notice.bad")).contains("This cannot be undone");
        assertThat(send(page, "no time to wait")).contains("Accepted", "the loss of the newest data");
        assertThat(question)
                .contains("starts on node "
                        + promotedAsSeen("no time to wait", owner).node());

        ConsolePage forgotten = new ConsolePage(browser.newTab());
        askWhetherOff(forgotten, owner);
        askWhetherOff(page, owner);
        assertThat(send(page, "its plug is out")).contains("Accepted", owner + " counts as powered off");
        proveFencedAsSeen("its plug is out", owner);

        cluster.start(owner);
        cluster.awaitCalm();
        assertThat(send(forgotten, "an old page")).contains("Refused", owner + " has started since you looked");
        assertThat(cluster.state().orElseThrow().node(owner).isLive()).isTrue();
        assertThat(page.tab().complaints()).isEmpty();
    }

    @Test
    @Order(3)
    void theCommandLineAlsoSendsWhatItSaw() {
        String owner = cluster.owner();
        cluster.holdfast(ExitCode.OK, "guest", "stop", GUEST);
        stopNodeAfterGuest(owner);
        cluster.holdfast(ExitCode.OK, "guest", "start", GUEST);
        cluster.await(
                "the guest waits",
                CHECK,
                () -> cluster.guest()
                        .filter(guest -> guest.waiting() != null
                                && guest.waiting().reason().contains("accept the loss"))
                        .isPresent());

        cluster.holdfast(ExitCode.OK, "guest", "accept-loss", GUEST, "--who", WHO, "--why", "typed: no time");
        promotedAsSeen("typed: no time", owner);
        cluster.holdfast(ExitCode.OK, "fence", "confirm", owner, "--who", WHO, "--why", "typed: no power");
        proveFencedAsSeen("typed: no power", owner);
        cluster.proveSafety();
    }

    /** Uses the button of an act; returns the question. */
    private String ask(ConsolePage on, String path, String act) throws Exception {
        on.tab().open(console.url(path));
        on.use("#subject a[href*='do=" + act + "&']");
        return on.await(".act");
    }

    private void askWhetherOff(ConsolePage on, String node) throws Exception {
        assertThat(ask(on, "/node?name=" + node, "confirm-off"))
                .contains("Is node " + node + " powered off?", "the log does not fence it", "may run twice");
        on.fill("#act-confirm", node);
    }

    /** Fills in the form and sends it; returns the answer. */
    private static String send(ConsolePage on, String why) throws Exception {
        on.fill("#act-why", why);
        on.fill("#act-who", WHO);
        on.use("#act button");
        return on.await(".act:has(#answer):not(:has(progress))");
    }

    private void stopNodeAfterGuest(String node) {
        cluster.await(
                "the guest has stopped",
                CHECK,
                () -> cluster.guest()
                        .filter(guest -> guest.phase() instanceof GuestPhase.Idle
                                && guest.runners().isEmpty())
                        .isPresent());
        cluster.holdfast(ExitCode.OK, "node", "stop", node);
        AdminHosts.awaitOff(cluster, node);
    }

    private PromoteReplica promotedAsSeen(String why, String lost) {
        cluster.awaitAnsweringElsewhere(lost);
        OperatorCommand command = logged(why);
        PromoteReplica promoted = cluster.events(PromoteReplica.class).getLast();
        assertThat(command.request()).isEqualTo(new OperatorCommand.AcceptLoss(GUEST));
        assertThat(command.seen().guest().snapshot())
                .isEqualTo(promoted.minimum().id());
        assertThat(cluster.events(LossAccepted.class)).contains(new LossAccepted(GUEST));
        return promoted;
    }

    private void proveFencedAsSeen(String why, String node) {
        OperatorCommand command = logged(why);
        assertThat(command.request()).isEqualTo(new OperatorCommand.ConfirmOff(node));
        assertThat(cluster.events(NodeFenced.class))
                .contains(new NodeFenced(
                        node, command.seen().node().incarnation(), WHO + " confirms that the power is off"));
    }

    /** The one command on the log with that reason. */
    private OperatorCommand logged(String why) {
        try (Timeline log = Timeline.fromLast(cluster.access(), 100)) {
            var found = log.readToEnd().stream()
                    .filter(Occurrence.Asked.class::isInstance)
                    .map(each -> ((Occurrence.Asked) each).command())
                    .filter(command -> command.why().equals(why))
                    .toList();
            assertThat(found).as(why).extracting(OperatorCommand::who).containsExactly(WHO);
            return found.getFirst();
        }
    }
}
