package dev.holdfast.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.wire.GuardAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a voter sends by itself, across restarts of its process. */
class QuorumWatchTest {

    private static final QuorumObservation WELL =
            new QuorumObservation(true, true, Optional.of(new AlertSwitch(true, Instant.EPOCH)));

    @TempDir
    private Path folder;

    private final List<Alert> tried = new CopyOnWriteArrayList<>();
    private final List<Alert> calls = new CopyOnWriteArrayList<>();
    private volatile boolean reachable = true;
    private Optional<GuardAnswer> guard = Optional.empty();
    private Instant now = Instant.EPOCH;
    private Outbox outbox;
    private QuorumWatch watch;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(
                folder.resolve(ReceiversFile.NAME),
                "webhook: {url: 'http://localhost/hook'}\ndeadManSwitch: {url: 'http://localhost/ping'}");
        restart();
    }

    @AfterEach
    void end() {
        outbox.close();
    }

    @Test
    void restartsNeitherDelayTheReportNorRepeatIt() {
        minutes(1, WELL);
        minutes(1, QuorumObservation.NOTHING);
        restart();
        minutes(1, QuorumObservation.NOTHING);
        assertThat(tried).extracting(Alert::id).containsExactly("no-quorum-a-60");

        restart();
        minutes(5, QuorumObservation.NOTHING);
        restart();
        minutes(12, WELL);

        assertThat(tried).extracting(Alert::id).containsExactly("no-quorum-a-60", "no-quorum-a-60-over");
        assertThat(tried.getFirst().text()).contains("no quorum since 1970-01-01T00:01:00Z", "holds no lease");
        assertThat(tried.getLast().text()).contains("quorum again since 1970-01-01T00:08:00Z");
    }

    @Test
    void theReportNamesTheGuestsThatRunOnPromises() {
        minutes(1, WELL);
        guard = Optional.of(new GuardAnswer("id", true, Duration.ofMinutes(2), List.of("db", "web")));
        minutes(3, QuorumObservation.NOTHING);

        assertThat(tried.getFirst().text())
                .contains("Its guests run on promises: db, web.", "Nothing restarts or fails over")
                .doesNotContain("runs no guest");
    }

    @Test
    void theReportDoesNotDenyGuestsThatADisarmedGuardStillRuns() {
        minutes(1, WELL);
        guard = Optional.of(new GuardAnswer("id", false, Duration.ofMinutes(2), List.of("db")));
        minutes(3, QuorumObservation.NOTHING);

        assertThat(tried.getFirst().text()).contains("still runs guests").doesNotContain("runs no guest");
    }

    @Test
    void aShortLimitDoesNotTakeANodesOwnStartForALostQuorum() throws IOException {
        Files.writeString(
                folder.resolve(ReceiversFile.NAME), "webhook: {url: 'http://localhost/hook'}\nnoQuorumAfter: 10s");
        minutes(1, WELL);
        restart();
        minutes(1, QuorumObservation.NOTHING);
        minutes(1, WELL);
        assertThat(tried).isEmpty();

        minutes(1, QuorumObservation.NOTHING);

        assertThat(tried).hasSize(1);
    }

    @Test
    void aLeaseWithoutDecisionsIsReported() {
        minutes(2, new QuorumObservation(true, false, WELL.alerts));

        assertThat(tried).singleElement().extracting(Alert::text).asString().contains("makes no decisions");
    }

    @Test
    void whileAlertsAreOffNothingIsSentOrWritten() {
        minutes(10, new QuorumObservation(true, true, Optional.of(AlertSwitch.OFF)));
        minutes(10, QuorumObservation.NOTHING);
        watch.stopped();

        assertThat(tried).isEmpty();
        assertThat(calls).isEmpty();
        assertThat(folder.resolve(AlertMemory.NAME)).doesNotExist();
    }

    @Test
    void aSilenceLastsThroughARestartAndEndsWithoutTheLog() {
        minutes(1, new QuorumObservation(true, true, Optional.of(new AlertSwitch(true, Instant.ofEpochSecond(360)))));
        restart();
        minutes(4, QuorumObservation.NOTHING);
        assertThat(tried).isEmpty();

        minutes(1, QuorumObservation.NOTHING);

        assertThat(tried).hasSize(1);
    }

    @Test
    void aPlannedStopSendsNothingWhileTheOthersStart() {
        minutes(1, WELL);
        watch.stopped();
        restart();

        minutes(5, QuorumObservation.NOTHING);

        assertThat(tried).isEmpty();
    }

    @Test
    void aReportThatNobodyTookIsTriedAgainAfterLongerPauses() {
        minutes(1, WELL);
        reachable = false;

        minutes(10, QuorumObservation.NOTHING);

        assertThat(tried).hasSize(4).extracting(Alert::id).containsOnly("no-quorum-a-60");
    }

    @Test
    void theDeadManSwitchIsCalledEveryFiveMinutesOnlyWithAQuorum() {
        minutes(11, WELL);
        minutes(11, QuorumObservation.NOTHING);

        assertThat(calls).hasSize(3);
    }

    private void restart() {
        if (outbox != null) {
            outbox.close();
        }
        NodeFolder node = new NodeFolder(folder);
        outbox = new Outbox(new ReceiversFile(node), this::send, Outbox.LIMIT);
        watch = new QuorumWatch("clinic", "a", node, outbox, () -> guard);
    }

    private Outcome send(Channel channel, Alert alert, Duration within) {
        (channel == Channel.DEAD_MAN_SWITCH ? calls : tried).add(alert);
        return reachable ? Outcome.sent(channel) : Outcome.failed(channel, "no route");
    }

    private void minutes(int count, QuorumObservation look) {
        for (int minute = 0; minute < count; minute++) {
            now = now.plusSeconds(60);
            watch.see(look, Duration.ofMinutes(1), now).join();
        }
    }

    @Test
    void aSignOfAStolenPasswordIsSentOnceAnHourAndOnlyIfAlertsAreOn() {
        LoginAlerts logins = new LoginAlerts("clinic", "a", folder.resolve(AlertMemory.NAME), outbox, () -> now);
        logins.raise(LoginAlerts.Sign.RECOVERY_CODE, "early").join();
        minutes(1, WELL);

        IntStream.range(0, LoginAlerts.WRONG_PASSWORDS - 1).forEach(_ -> logins.wrongPassword("typist"));
        IntStream.range(0, 10 * LoginAlerts.WRONG_PASSWORDS).forEach(_ -> logins.wrongPassword("guessed"));
        logins.raise(LoginAlerts.Sign.FACTOR_LOCKED, "night").join();
        logins.raise(LoginAlerts.Sign.FACTOR_LOCKED, "night").join();
        now = now.plus(Duration.ofHours(1));
        logins.raise(LoginAlerts.Sign.FACTOR_LOCKED, "night").join();

        assertThat(tried)
                .extracting(Alert::headline)
                .containsExactly(
                        "Many wrong passwords for guessed",
                        "The second factor of night is locked",
                        "The second factor of night is locked");
        assertThat(tried.getLast().text()).contains("holdfast security password night");
    }
}
