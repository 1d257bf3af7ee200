package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.live.Reading;
import dev.holdfast.view.overview.Versions;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VersionPagesTest {

    private static final Versions MIXED =
            new Versions(Map.of("a", Version.parse("0.4.0"), "b", Version.parse("0.3"), "c", Version.parse("0.3")));

    @Test
    void nodesThatDifferAreNamedAndAllIsStillWell() {
        Site site = new Site(mixed(SampleReadings.well()));

        assertThat(Site.text(site.page("/")))
                .contains(
                        "All is well",
                        "nodes run different versions: 0.4.0 on a; 0.3 on b, c",
                        "upgrade b, c to 0.4.0");
        assertThat(Site.text(site.page("/node", "name", "b"))).contains("version 0.3");
    }

    @Test
    void oldDataHasNoVersions() {
        Site site = new Site(mixed(SampleReadings.logStandsStill()));

        assertThat(Site.text(site.page("/"))).doesNotContain("version");
    }

    private static Reading mixed(Reading reading) {
        return new Reading(reading.at(), reading.overview().with(MIXED), reading.events(), "");
    }
}
