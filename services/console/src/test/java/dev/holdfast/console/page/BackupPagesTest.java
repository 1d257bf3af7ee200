package dev.holdfast.console.page;

import static dev.holdfast.console.page.Site.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.http.Feed;
import dev.holdfast.messaging.security.Role;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackupPagesTest {

    @Test
    void theOverviewSaysAgeAndProofOfEachGuestAndTheSpaceOfEachTarget() {
        assertThat(text(new Site(SampleBackups.sending(256)).page("/")))
                .contains(
                        "backup 14 h old, proven 3 days ago",
                        "backup 14 h old, never proven",
                        "no backup yet",
                        "39 GiB free, noted 15 h ago. It lasts about 46 weeks");
    }

    @Test
    void whereNoGuestHasBackupsNoPageSpeaksOfThem() {
        assertThat(new Site(SampleReadings.well()).everything())
                .allSatisfy(
                        answer -> assertThat(text(answer).toLowerCase()).doesNotContain("backup", "back up", "proof"));
    }

    @Test
    void thePageOfAGuestListsItsBackupsAndOffersTheActsToThoseWhoMay() {
        Site site = new Site(SampleBackups.sending(256));

        assertThat(text(site.page("/guest", "name", "billing")))
                .contains("first: 790 MiB", "54 MiB 3 days ago", "Prove now");
        assertThat(site.page("/guest", "name", "billing")).contains("/proofs?year=2026&amp;guest=billing");
        assertThat(site.page("/guest", "name", "wiki")).contains("Back up now").doesNotContain("Prove now");
        assertThat(site.as(Role.LOOK).page("/guest", "name", "billing")).doesNotContain("Back up now");
    }

    @Test
    void progressIsSentAsItChanges() {
        Site site = new Site(SampleBackups.sending(256));
        Feed feed = site.stream("of", "/guest", "name", "shop-db");
        feed.next();

        site.becomes(SampleReadings.aged(SampleBackups.sending(512), Duration.ofSeconds(1), Duration.ZERO));

        assertThat(feed.next())
                .anySatisfy(event -> assertThat(event.getData()).contains("512 MiB of 1.0 GiB (50 %)", "<progress"));
    }

    @Test
    void aFailedProofNeedsYouAndItsTextIsMaskedAndStaysText() {
        Site site = new Site(SampleBackups.failing());
        String page = site.page("/guest", "name", "shop-db");

        assertThat(page).contains("data-need=\"backup\"", "&lt;b&gt;no&lt;/b&gt; to (masked)", "proof FAILED 13 h ago");
        assertThat(text(page))
                .contains("failed its test restore Details:", "holdfast backup proofs shop-db", "0 B free");
        assertThat(site.page("/guests", "show", "trouble"))
                .contains("row-guest-shop-db")
                .doesNotContain("row-guest-billing");
        assertThat(page + site.everything()).doesNotContain(SampleReadings.SECRET, "<b>no");
    }
}
