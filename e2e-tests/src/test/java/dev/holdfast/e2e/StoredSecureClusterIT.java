package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What releases 0.4 and 0.5 stored opens whole. StoredJournalTest says what has happened in those clusters. */
@NullMarked
@Tag("long")
class StoredSecureClusterIT {

    /** The VM's count at its last snapshot, or just after it. */
    private static final int COUNT_OF_0_4 = 413;

    private static final int COUNT_OF_0_5 = 1138;
    private static final String TOTP_KEY = "ARNJ4XEV7PC2Y6KKHESBQ7K7UA4DP2H3";
    private static final String RECOVERY_CODE = "2U6P-7DGT-RVH3-P5YV";

    @AfterEach
    void endNodes() {
        SharedMachines.end();
    }

    @Test
    void itHasTheMirroredWritesTheBackupAndTheSecondFactorAndReplaysBeforeAndAfterItsUpgrade() throws Exception {
        Authenticator.orSkip();
        StoredFolder stored = StoredFolder.unpack("0.4", "37155f88");
        try (TestCluster cluster = TestCluster.on(stored.startFromTheMirror(COUNT_OF_0_4), "files")) {
            cluster.keepFromOthers();
            stored.checkGuests(cluster, COUNT_OF_0_4);
            checkTheSecondFactor(stored);
            cluster.proveSafety();

            assertThat(cluster.holdfast(ExitCode.OK, "schemas", "register")).contains("are in force now");
            assertThat(cluster.state().orElseThrow().rulesInForce()).isEqualTo(RulesVersion.NEWEST);
            cluster.proveSafety();
        }
    }

    @Test
    @Tag("release")
    void thatOfTheFifthReleaseAlsoHasTheUnusedDiskTheLastCopyAndTheAnswersToAProgram() throws Exception {
        OutsidePrograms.orSkip();
        StoredFolder stored = StoredFolder.unpack("0.5", "f9b2d479");
        try (TestCluster cluster = TestCluster.on(stored.startFromTheMirror(COUNT_OF_0_5), "files")) {
            cluster.keepFromOthers();
            stored.checkGuests(cluster, COUNT_OF_0_5);
            assertThat(cluster.state().orElseThrow().guests())
                    .hasEntrySatisfying(
                            StoredFolder.VM, vm -> assertThat(vm.unusedDisks()).containsOnlyKeys("extra.raw"))
                    .hasEntrySatisfying(
                            "rests",
                            stopped -> assertThat(stopped.holdersOfNewestData()).containsExactly("a", "b", "c"));
            checkTheProgram(cluster, stored);
            cluster.proveSafety();
        }
    }

    /** The account may have ended since it was stored, so it is renewed. */
    private static void checkTheProgram(TestCluster cluster, StoredFolder stored) throws Exception {
        JsonNode renewed =
                cluster.json(ExitCode.OK, "security", "user", "renew", "ci").getFirst();
        OutsidePrograms outside = new OutsidePrograms(cluster.machines().config(), stored.folder());
        try (KcatProgram program = new KcatProgram(
                cluster, outside, "ci", Path.of(renewed.path("folder").asText()))) {
            JsonNode first = program.nextAnswer();
            JsonNode again = program.ask("{'request':'RequestStop','guest':'rests','id':'deploy-1'}");
            assertThat(again.path("repeated").asBoolean()).isTrue();
            assertThat(again.path("commandId")).isEqualTo(first.path("commandId"));
        }
    }

    private static void checkTheSecondFactor(StoredFolder stored) throws Exception {
        assertThat(asOncall(stored, ExitCode.FAILED, "guest", "stop", "crashes"))
                .contains("holdfast login");

        asOncall(stored, ExitCode.OK, "login", "--code", RECOVERY_CODE);
        String code = Command.run(0, stored.folder(), List.of("oathtool", "--totp", "--base32", TOTP_KEY));
        asOncall(stored, ExitCode.OK, "login", "--code", code.strip());

        asOncall(stored, ExitCode.OK, "guest", "stop", "crashes");
    }

    private static String asOncall(StoredFolder stored, int expected, String... arguments)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("env", "HOLDFAST_NO_BUILD=1", "HOLDFAST_USER=oncall", "./holdfast"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", stored.data().toString()));
        return Command.run(expected, Path.of(".."), command);
    }
}
