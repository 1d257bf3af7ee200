package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Debian's checker of packages finds no error. docs/releasing.md explains the warnings that remain. */
@Tag("release")
class LintianIT {

    @ParameterizedTest
    @ValueSource(strings = {"holdfast.deb", "holdfast_amd64.deb", "holdfast-lab.deb"})
    void aPackageHasNoErrorAndNoNeedlessOverride(String deb) throws Exception {
        String said = Command.run(
                0,
                Path.of("../infra/debian/target"),
                List.of("lintian", "--no-cfg", "--fail-on", "error", "--display-info", deb));

        assertThat(said).doesNotContain("unused-override", "mismatched-override");
    }
}
