package dev.holdfast.view.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VersionsTest {

    private static final Version OLD = Version.parse("0.9");
    private static final Version NEW = Version.parse("0.10.0");

    @Test
    void nodesThatDifferAreNamedWithTheNextStep() {
        Versions versions = new Versions(Map.of("a", OLD, "b", NEW, "c", Version.parse("0.8"), "d", OLD));

        assertThat(versions.notice().orElseThrow().sentence())
                .isEqualTo(
                        "Note: nodes run different versions: 0.10.0 on b; 0.9 on a, d; 0.8 on c. "
                                + "To do: upgrade a, c, d to 0.10.0, one node at a time. Then run './holdfast schemas register'");
        assertThat(versions.sharedBy(List.of("a", "b"))).isEmpty();
    }

    @Test
    void nodesThatAreTooOldForAnUpgradeOneAtATimeAreToBeStoppedTogether() {
        Version tooOld = Version.parse("0.3");

        assertThat(new Versions(Map.of("a", NEW, "b", tooOld, "c", tooOld))
                        .notice()
                        .orElseThrow()
                        .sentence())
                .contains("stop b, c, and start them with 0.10.0, which needs 0.4 or later on all running nodes");
    }

    @Test
    void aNodeThatDoesNotAnswerNeitherDiffersNorAgrees() {
        Versions versions = new Versions(Map.of("a", NEW, "b", NEW));

        assertThat(versions.notice()).isEmpty();
        assertThat(versions.sharedBy(List.of("a", "b"))).contains("0.10.0");
        assertThat(versions.sharedBy(List.of("a", "b", "c"))).isEmpty();
    }
}
