package dev.holdfast.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.receipt.Line;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.browser.Tab;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.journal.Outages;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.receipt.ReceiptPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page that is filed, as a browser shows and prints it. */
@Tag("long")
class ReceiptPageTest {

    private static final Path PICTURE = Path.of("target", "receipt.png");

    @TempDir
    private static Path folder;

    private static Browser browser;
    private static Tab tab;
    private static List<Receipt> receipts;

    @BeforeAll
    static void aBrowserIsThere() throws Exception {
        Browser.orSkip();
        Path journal = folder.resolve("incident.journal");
        Outages.export(journal);
        try (JournalSource source = JournalSource.of(journal)) {
            receipts = Receipts.of(source.past());
        }
        browser = Browser.start(folder.resolve("browser"));
        tab = browser.newTab();
    }

    @AfterAll
    static void itEnds() {
        if (browser != null) {
            browser.close();
        }
    }

    private static Path page(Receipt receipt) throws Exception {
        return Files.writeString(
                folder.resolve(receipt.number() + ".html"), ReceiptPage.of(receipt, "clinic", ZoneId.of("Europe/Berlin"), Secrets.NONE));
    }

    private static void show(String body) throws Exception {
        tab.show(Files.writeString(folder.resolve("other.html"), "<!doctype html><title>x</title>" + body));
    }

    @Test
    void outageLossRuleAndHashesAreSeenOnPaperAndNothingIsComplainedOf() throws Exception {
        Receipt failover = receipts.getFirst();
        Path page = page(failover);

        tab.print(page);

        assertThat(tab.seen("h1")).isEqualTo("shop-db was away for " + Span.of(failover.silent()));
        assertThat(tab.seen("#outage")).startsWith(Span.of(failover.silent()));
        assertThat(tab.seen("#rpo")).startsWith(Span.of(failover.loss().window()));
        assertThat(tab.seen("#rule")).contains("R6_SILENCE", "sent no heartbeat for longer than the limit");
        assertThat(tab.seen("#evidence")).contains("needed", "17.000 s");
        assertThat(tab.seen("#decisions"))
                .contains(failover.decisions().stream().map(Line::hash).toArray(String[]::new));
        assertThat(tab.seen("#decisions .hash")).isEqualTo(failover.decisions().getFirst().hash());
        assertThat(tab.complaints()).isEmpty();
        assertThat(tab.requested()).containsExactly(page.toUri().toString());

        tab.photograph(PICTURE, 1_123, 1);
        assertThat(PICTURE).isNotEmptyFile();
    }

    @Test
    void everyKindOfReceiptFitsTheWidthOfThePaper() throws Exception {
        for (Receipt receipt : receipts) {
            tab.print(page(receipt));

            assertThat(tab.evaluate("document.documentElement.scrollWidth").asInt()).isLessThanOrEqualTo(794);
            assertThat(tab.seen("#outage")).isNotNull();
            assertThat(tab.seen("#rule")).isNotNull();
            assertThat(tab.seen(".bar")).isNotNull();
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void whatWouldBeComplainedOfIsNoticed() throws Exception {
        show("<script>console.error('wrong')</script>");
        assertThat(tab.complaints()).singleElement().asString().contains("wrong");

        show("<script>throw new Error('thrown')</script>");
        assertThat(tab.complaints()).anyMatch(complaint -> complaint.contains("thrown"));

        show("<img src=\"missing.png\">");
        assertThat(tab.complaints()).anyMatch(complaint -> complaint.contains("missing.png"));
        assertThat(tab.requested()).hasSize(2);
    }

    @Test
    void whatNobodyCanSeeDoesNotCountAsSeen() throws Exception {
        show("<p id=\"a\">seen</p><p id=\"b\" hidden>x</p><p id=\"c\" style=\"color:#fff;background:#fff\">x</p>"
                + "<p id=\"d\" style=\"opacity:0\">x</p><p id=\"e\" style=\"position:absolute;left:-999px\">x</p>");

        assertThat(tab.seen("#a")).isEqualTo("seen");
        for (String unseen : List.of("#b", "#c", "#d", "#e", "#f")) {
            assertThat(tab.seen(unseen)).as(unseen).isNull();
        }
    }
}
