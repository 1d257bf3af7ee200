package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.Attention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When doctor warns that an alert may not arrive. */
class AlertChecksTest {

    private static final Attention ON = Attention.NONE.withSettle(Attention.DEFAULT_SETTLE);

    @ParameterizedTest
    @CsvSource({
        "true,  e-mail sent; webhook sent,         OK",
        "true,  e-mail failed: down; webhook sent, WARN",
        "false, no report,                         WARN",
    })
    void theLastMessageMustHaveReachedAllReceivers(boolean sent, String detail, Verdict verdict) {
        Attention alerts = ON.withLastResult(new AlertResult("m", null, "db waits", "a", sent, detail, null, null));

        assertThat(AlertChecks.of(alerts, Map.of())).extracting(Check::verdict).containsExactly(verdict);
    }

    @Test
    void whileAlertsAreOnANodeNeedsAFileThatOnlyItCanRead(@TempDir Path folder) throws IOException {
        Map<String, ReceiversFile> here = Map.of("a", new ReceiversFile(new NodeFolder(folder)));
        assertThat(AlertChecks.of(Attention.NONE, here))
                .allMatch(Check::isNote)
                .extracting(Check::verdict)
                .containsExactly(Verdict.OK);
        assertThat(AlertChecks.of(ON, here).getLast().measured()).endsWith("alerts.yaml does not exist");

        Path file = Files.writeString(here.get("a").path(), "webhook: {url: 'http://localhost/hook'}");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(AlertChecks.of(ON, here).getLast().verdict()).isEqualTo(Verdict.WARN);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(AlertChecks.of(ON, here).getLast()).isEqualTo(Check.ok("alerts", "a", "receivers: webhook", ""));
    }
}
