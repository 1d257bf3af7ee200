package dev.holdfast.view.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WordingTest {

    @Test
    void aFileWhoseNameBeginsLikeTheProgramKeepsItsFolder() {
        assertThat(Wording.installed("./holdfast demo: apt install ./holdfast-lab.deb ./holdfast_amd64.deb"))
                .isEqualTo("holdfast demo: apt install ./holdfast-lab.deb ./holdfast_amd64.deb");
    }

    @Test
    void thePackageIsOnThePathAndHasItsExamplesElsewhere() {
        assertThat(Wording.installed("No guests. './holdfast guest add infra/examples/guest.yaml' adds one."))
                .isEqualTo("No guests. 'holdfast guest add /usr/share/doc/holdfast/examples/guest.yaml' adds one.");
    }

    @Test
    void sourcesAreToldByTheirBuildFile(@TempDir Path home) throws Exception {
        assertThat(Wording.isCheckout(home.toString())).isFalse();
        Files.writeString(home.resolve("pom.xml"), "");
        assertThat(Wording.isCheckout(home.toString())).isTrue();
    }
}
