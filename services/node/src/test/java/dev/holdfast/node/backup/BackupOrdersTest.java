package dev.holdfast.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.work.Assignment;
import dev.holdfast.backup.work.Attempt;
import dev.holdfast.backup.work.TestGuests;
import dev.holdfast.backup.work.TimeTeller;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Node b follows its orders. The test turns the loop and tells it the time. */
@Timeout(30)
class BackupOrdersTest {

    private static final BackupOrder.Kind MAKE = BackupOrder.Kind.MAKE;

    /** Work that has begun, and goes on until it is told how to end. */
    private record Begun(
            Assignment assignment, Consumer<BackupProgress> progress, Thread thread, BlockingQueue<Runnable> ending) {

        void end(Runnable last) throws InterruptedException {
            ending.add(last);
            thread.join();
        }
    }

    private final BlockingQueue<Begun> begun = new LinkedBlockingQueue<>();
    private final List<BackupReport> reports = new ArrayList<>();
    private final Semaphore disk = new Semaphore(0);
    private List<GuestState> guests = List.of();
    private volatile boolean diskHangs;
    private final BackupOrders orders =
            new BackupOrders("b", () -> guests, this::work, new TimeTeller("b", List::of, InstantSource.system()));

    private BackupReport work(Assignment assignment, Consumer<BackupProgress> progress) throws InterruptedException {
        Begun work = new Begun(assignment, progress, Thread.currentThread(), new LinkedBlockingQueue<>());
        begun.add(work);
        if (diskHangs) {
            disk.acquireUninterruptibly();
        }
        work.ending().take().run();
        return assignment.failed(BackupFailure.Kind.FULL, "the result");
    }

    @BeforeEach
    void beginIncarnation() {
        orders.begin(TestGuests.FIRST, reports::add);
    }

    @AfterEach
    void endAllWork() {
        orders.end();
        look(100_000);
        disk.release(10);
    }

    @Test
    void anOrderIsCarriedOutOnceAndItsResultRepeatedUntilTheLogHasIt() throws InterruptedException {
        order(7);
        look(0);
        begun.take().end(() -> {});

        assertThat(look(1)).containsExactly("7 the result");
        assertThat(look(10)).isEmpty();
        assertThat(look(11)).containsExactly("7 the result");

        guests = List.of();
        assertThat(look(60)).isEmpty();
        assertThat(begun).isEmpty();
    }

    @Test
    void ordersToAnotherNodeOrIncarnationAreLeftAlone() {
        guests = List.of(
                TestGuests.ordered(
                        "db", new BackupOrder(1, MAKE, "c", TestGuests.FIRST, "vault", null, null, null, false, null)),
                TestGuests.ordered(
                        "web",
                        new BackupOrder(2, MAKE, "b", new Incarnation(1, 2), "vault", null, null, null, false, null)));

        assertThat(look(0)).isEmpty();
    }

    @Test
    void aPersonHearsEveryTwoSecondsAndTheLogAloneEveryThirty() throws InterruptedException {
        guests = List.of(
                TestGuests.ordered("db", TestGuests.order(1, MAKE, "command-1")),
                TestGuests.ordered("web", TestGuests.order(2, BackupOrder.Kind.PROVE, null)));
        look(0);
        begun.take().progress().accept(new BackupProgress("reading", 1, 2));
        begun.take().progress().accept(new BackupProgress("reading", 1, 2));

        assertThat(look(1)).isEmpty();
        assertThat(look(2)).containsExactly("1 reading");
        assertThat(look(29)).containsExactly("1 reading");
        assertThat(look(30)).containsExactly("2 reading");
    }

    @Test
    void aWithdrawnOrderIsInterruptedAndNotReported() throws InterruptedException {
        order(7);
        look(0);
        Begun work = begun.take();

        guests = List.of();
        look(1);

        work.thread().join();
        assertThat(look(60)).isEmpty();
    }

    @Test
    void workEndsWithItsIncarnationAndTheNextOneTakesItsOwnOrders() throws InterruptedException {
        order(7);
        look(0);
        Begun old = begun.take();
        Incarnation second = new Incarnation(1, 2);

        orders.end();
        orders.begin(second, reports::add);
        assertThat(look(40)).isEmpty();
        old.thread().join();

        guests = List.of(TestGuests.ordered(
                "db", new BackupOrder(8, MAKE, "b", second, "vault", null, null, null, false, null)));
        assertThat(look(41)).containsExactly("8 starting");
        assertThat(reports.getFirst().incarnation()).isEqualTo(second);
    }

    @Test
    void aSecondBackupWaitsForTheFirstAndSaysSo() throws InterruptedException {
        guests = List.of(
                TestGuests.ordered("db", TestGuests.order(2, MAKE, null)),
                TestGuests.ordered("web", TestGuests.order(1, MAKE, null)));

        assertThat(look(0)).containsExactly("1 starting", "2 waiting for another backup");
        begun.take().end(() -> {});
        look(1);

        assertThat(begun.take().assignment().guest()).isEqualTo("db");
    }

    @Test
    void anExceptionBecomesAReport() throws InterruptedException {
        order(7);
        look(0);

        begun.take().end(() -> {
            throw new IllegalStateException("a bug");
        });

        assertThat(look(1)).singleElement().asString().contains("could not do the work", "a bug");
    }

    @Test
    void aLogThatTakesNoReportIsTriedAgain() throws InterruptedException {
        orders.begin(TestGuests.FIRST, _ -> {
            throw new IllegalStateException("the producer is closed");
        });
        order(7);
        look(0);
        begun.take().end(() -> {});
        look(1);

        orders.begin(TestGuests.FIRST, reports::add);

        assertThat(look(11)).containsExactly("7 the result");
    }

    @Test
    void workThatMovesGoesOnAndWorkThatHangsIsReportedAsFailed() throws InterruptedException {
        long limit = Attempt.HUNG_AFTER.toSeconds();
        order(7);
        look(0);
        Begun work = begun.take();
        work.progress().accept(new BackupProgress("reading", 1, 2));
        assertThat(look(limit)).containsExactly("7 reading");

        work.progress().accept(new BackupProgress("reading", 1, 2));

        assertThat(look(2 * limit))
                .singleElement()
                .asString()
                .contains("No progress for 20 minutes at the step 'reading'");
        work.thread().join();
        assertThat(look(3 * limit)).singleElement().asString().contains("No progress");
    }

    @Test
    void workThatCannotBeEndedHoldsUpTheNextForAMinuteAndDoesNotPileUp() throws InterruptedException {
        diskHangs = true;
        order(1);
        look(0);
        begun.take();
        for (int number = 2; number <= BackupOrders.MOST_STUCK; number++) {
            order(number);
            assertThat(look(100L * number)).containsExactly(number + " waiting for another backup");
            assertThat(look(100L * number + 60)).containsExactly(number + " starting");
            begun.take();
        }

        order(9);
        look(900);

        assertThat(look(960)).singleElement().asString().contains("cannot be ended");
    }

    private void order(long number) {
        guests = List.of(TestGuests.ordered("db", TestGuests.order(number, MAKE, null)));
    }

    /** What a turn at that second reports. */
    private List<String> look(long second) {
        reports.clear();
        orders.look(Duration.ofSeconds(second));
        return reports.stream()
                .map(report -> report.order() + " "
                        + (report instanceof BackupReport.BackupUnderWay underWay
                                ? underWay.progress().step()
                                : ((BackupReport.BackupFailed) report).failure().reason()))
                .toList();
    }
}
