package dev.holdfast.console.act;

import static dev.holdfast.console.act.Desk.ADMIN;
import static dev.holdfast.console.act.Desk.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.simulator.scenario.Action;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackupActsTest {

    private static final String BACK_UP = "/act?do=back-up&guest=db";
    private static final String PROVE = "/act?do=prove&guest=db";
    private static final String ID = "3f9a1c77".repeat(8);
    private static final Desk.Person OPERATOR = new Desk.Person("nightshift", Role.OPERATE, "session-2");

    private final Desk desk = new Desk(null);

    @BeforeEach
    void makeTheFirstBackup() {
        BackupPolicy policy = BackupPolicy.builder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::every, Duration.ofDays(1))
                .set(BackupPolicy::prove, null)
                .build();
        desk.happen(
                new Action.Declare(desk.state.guests().get("db").spec().with(GuestSpec::backup, policy)),
                cluster -> cluster.guests().get("db").backupsOrNone().order() != null);
        BackupOrder order = order();
        Backup backup = new Backup(
                ID,
                "vault",
                order.node(),
                order.replica(),
                desk.now,
                desk.now,
                3,
                2_048,
                512,
                true,
                Duration.ofSeconds(2),
                "restic",
                "");
        report(new BackupReport.BackupMade(
                "db", order.node(), order.incarnation(), order.number(), backup, new TargetFacts(true, null, null)));
    }

    private BackupOrder order() {
        return desk.state.guests().get("db").backups().order();
    }

    private void report(BackupReport report) {
        desk.fold("replica.reports", "db", report);
    }

    @Test
    void aProofIsFollowedThroughItsProgressToItsReceiptAlsoAfterARestart() {
        assertThat(text(desk.get(OPERATOR, PROVE))).contains("3f9a1c77, 2.0 KiB", "db itself is not touched");
        Map<String, String> form = desk.form(OPERATOR, PROVE);
        String answer = "/act/answer?do=prove&guest=db&id=" + form.get("id");
        assertThat(desk.submit(OPERATOR, form)).contains("The proof has not begun yet");

        // The order comes with a later heartbeat, and the desk folds none.
        BackupOrder order = new BackupOrder(
                desk.state.decisions() + 1,
                BackupOrder.Kind.PROVE,
                "c",
                desk.state.node("c").incarnation(),
                "vault",
                ID,
                null,
                null,
                false,
                form.get("id"));
        desk.state = Fold.apply(desk.state.withDecision(), new BackupEvent.ProveBackup("db", order));

        report(new BackupReport.BackupUnderWay(
                "db",
                order.node(),
                order.incarnation(),
                order.number(),
                new BackupProgress("restoring", 1_024, 2_048)));
        desk.events.clear();
        desk.restartConsole();
        assertThat(text(desk.get(OPERATOR, answer)))
                .contains("restoring, 1.0 KiB of 2.0 KiB (50 %)", "loads itself again");

        report(new BackupReport.ProofFailed(
                "db",
                order.node(),
                order.incarnation(),
                order.number(),
                new Proof(
                        Proof.Verdict.FAILED,
                        ID,
                        "vault",
                        order.node(),
                        desk.now,
                        desk.now,
                        2_048,
                        Duration.ofSeconds(3),
                        null,
                        "<i>500</i>")));
        assertThat(text(desk.get(OPERATOR, answer)))
                .contains("The proof failed", "Because: &lt;i&gt;500", "Ask again")
                .doesNotContain("loads itself again");
    }

    @Test
    void aRequestedBackupIsNotOfferedTwiceAndIsNotCalledDoneBeforeItIs() {
        assertThat(desk.act(BACK_UP)).contains("The backup has not begun yet", "loads itself again");

        assertThat(desk.written.getLast().request()).isEqualTo(new OperatorCommand.RequestBackup("db"));
        assertThat(desk.acts.forBackups(desk.reading(), ADMIN, "db")).isEmpty();
    }

    @Test
    void theQuestionSaysBeforehandWhyTheClusterWouldRefuse() {
        desk.decide(new OperatorCommand("pause", "oncall", "", desk.now, new OperatorCommand.PauseReplication("db")));

        assertThat(text(desk.get(ADMIN, BACK_UP)))
                .contains("replicate resume db")
                .doesNotContain("action=\"/act\"");
    }
}
