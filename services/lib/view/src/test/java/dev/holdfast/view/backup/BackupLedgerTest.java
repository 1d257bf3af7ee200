package dev.holdfast.view.backup;

import static dev.holdfast.core.backup.Proof.Verdict.FAILED;
import static dev.holdfast.core.backup.Proof.Verdict.NOT_PROVEN;
import static dev.holdfast.core.backup.Proof.Verdict.PROVEN;
import static dev.holdfast.view.backup.Samples.day;
import static dev.holdfast.view.backup.Samples.id;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.view.backup.BackupLedger.Filter;
import dev.holdfast.view.backup.BackupListFile.Line;
import dev.holdfast.view.output.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BackupLedgerTest {

    private final Samples log = new Samples()
            .made("db", 0)
            .made("wiki", 0)
            .made("mail", 0)
            .proved("db", PROVEN, 0, 0, "200")
            .made("db", 1)
            .made("wiki", 1)
            .made("db", 2)
            .proved("db", PROVEN, 1, 2, "200")
            .proved("db", FAILED, 1, 3, "damaged")
            .proved("db", NOT_PROVEN, 0, 4, "no memory");

    private String listOfDb() {
        return log.tell(new BackupLedger(Filter.ALL)).backups("db").stream()
                .map(entry -> Json.line(BackupFields.listed(entry, BackupKeep.DEFAULT, null)) + "\r\n")
                .collect(Collectors.joining());
    }

    private static List<Line> read(byte[] file) throws IOException {
        List<Line> lines = new ArrayList<>();
        BackupListFile.read(new ByteArrayInputStream(file), "known.json", lines::add);
        return lines;
    }

    @Test
    void theListSaysWhichBackupAPersonAskedFor() throws IOException {
        String file = listOfDb().replaceFirst("\"requested\":false", "\"requested\":true");

        assertThat(read(file.getBytes(UTF_8))).extracting(Line::requested).containsExactly(true, false, false);
    }

    @Test
    void theListCarriesForEachBackupItsLastProofThatPassedOrFailed() throws IOException {
        String file = listOfDb() + Json.line(BackupFields.unknown("db", "vault", id(9), day(9), day(9)));

        assertThat(read(file.getBytes(UTF_16)))
                .isEqualTo(read(("\uFEFF" + file).getBytes(UTF_8)))
                .containsExactly(
                        new Line("db", "vault", id(0), day(0), BackupKeep.DEFAULT, PROVEN, false, false, null),
                        new Line("db", "vault", id(1), day(1), BackupKeep.DEFAULT, FAILED, false, false, null),
                        new Line("db", "vault", id(2), day(2), BackupKeep.DEFAULT, null, false, false, null));
    }

    @Test
    void aListThatIsCutOrIsSomethingElseIsRefusedWithItsLine() {
        String list = listOfDb();

        assertThatThrownBy(() -> read(list.substring(0, list.length() - 20).getBytes(UTF_8)))
                .hasMessageContaining("known.json, line 3: it is cut");
        assertThatThrownBy(() -> read("GUEST  TARGET".getBytes(UTF_8))).hasMessageContaining("backup list -o json");
        assertThatThrownBy(() -> read(list.replace(id(1), "abc").getBytes(UTF_8)))
                .hasMessageContaining("line 2: id 'abc'");
    }

    @Test
    void onlyTheGuestAndThePeriodThatAreAskedForAreHeld() {
        BackupLedger ledger = log.tell(new BackupLedger(Filter.of("db").between(day(1), day(3))));

        assertThat(ledger.guests()).containsExactly("db");
        assertThat(ledger.backups("db"))
                .extracting(entry -> entry.backup().id())
                .containsExactly(id(1), id(2));
        assertThat(ledger.proofs("db")).extracting(BackupLedger.Filed::decision).containsExactly(108L);
    }

    @Test
    void whatDoesNotFitIsReadInPartsOfWholeGuestsOrRefused() {
        List<String> parts = new ArrayList<>();

        BackupLedger.inParts(
                Filter.ALL,
                7,
                log::tell,
                part -> parts.add(part.guests().stream()
                        .map(guest -> guest + " " + part.backups(guest).size())
                        .collect(Collectors.joining(", "))));

        assertThat(parts).containsExactly("db 3", "mail 1, wiki 2");
        assertThatThrownBy(() -> BackupLedger.inParts(Filter.ALL, 6, log::tell, _ -> {}))
                .hasMessageContaining("more than 6");
        assertThatThrownBy(() -> log.tell(new BackupLedger(Filter.ALL, 7, null)))
                .hasMessageContaining("Name a guest");
    }
}
