package dev.holdfast.view.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.journal.Outages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SheetTest {

    @Test
    void aNameCannotBecomeMarkupAndTheStyleIsTheOneThatTheConsoleAllows(@TempDir Path folder) throws IOException {
        Path journal = folder.resolve("incident.journal");
        Outages.export(journal);
        try (JournalSource source = JournalSource.of(journal)) {
            Receipt receipt = Receipts.of(source.past()).getFirst();

            String page = ReceiptPage.of(receipt, "<b onclick='x'>\"&\u0007", ZoneOffset.UTC, Secrets.NONE);

            assertThat(page)
                    .contains("<span>Cluster &lt;b onclick='x'&gt;\"&amp; </span>")
                    .contains("<style>" + ReceiptPage.style() + "</style>")
                    .startsWith("<!doctype html>")
                    .endsWith("</html>\n");
        }
    }
}
