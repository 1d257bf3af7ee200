package dev.holdfast.console.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SitesFileTest {

    @TempDir
    Path folder;

    @Test
    void theExampleIsReadWithPathsRelativeToIt() {
        Path examples = Path.of("../../infra/examples").toAbsolutePath().normalize();

        List<Site> sites = SitesFile.read(examples.resolve("sites.yaml"));

        assertThat(sites.getFirst().clusterYaml()).isEqualTo(examples.resolve("main/cluster.yaml"));
        assertThat(sites.getLast())
                .isEqualTo(new Site(
                        "Island clinic",
                        examples.resolve("island/cluster.yaml"),
                        "nightshift",
                        examples.resolve("island/nightshift.password"),
                        ZoneId.of("Atlantic/Azores"),
                        URI.create("https://island.example.org:8443"),
                        ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileFromWindowsWithOtherLetterCaseIsRead(String charset) throws IOException {
        String text = "\uFEFFSites:\r\n- Label: Évora\r\n  CLUSTER: e\r\n  timezone: europe/lisbon\r\n"
                + "- {label: 007, cluster: f}\r\n";

        List<Site> sites = read(text, Charset.forName(charset));

        assertThat(sites).extracting(Site::label).containsExactly("Évora", "007");
        assertThat(sites.getFirst().zone()).isEqualTo(ZoneId.of("Europe/Lisbon"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            just text                                                | 'label' must name the site
            {label: WEST, cluster: e}                                | label 'WEST' is used twice
            {label: East}                                            | 'cluster' is missing
            {label: East, cluster: [e]}                              | 'cluster' must have one value
            {label: East, cluster: e, Cluster: f}                    | 'cluster' is given twice
            {label: East, cluster: e, password: hunter2}             | 'password' is not a known field
            {label: East, cluster: e, user: a b}                     | user 'a b'
            {label: East, cluster: e, timeZone: Mars}                | timeZone 'Mars' is not known
            {label: East, cluster: e, console: 'javascript:go()'}    | 'console' must be
            {label: East, cluster: e, console: 'http://a:hunter2@e'} | 'console' must be
            """)
    void aBrokenEntrySaysWhatIsWrongAndHidesNoOther(String entry, String problem) throws IOException {
        List<Site> sites = read("sites:\n- {label: West, cluster: w}\n- " + entry + "\n- {label: North, cluster: n}\n");

        assertThat(sites).extracting(Site::isBroken).containsExactly(false, true, false);
        assertThat(sites.get(1).problem())
                .contains("sites.yaml, site at line 3", problem)
                .doesNotContain("hunter2");
    }

    @Test
    void aFileThatIsUnusableAsAWholeIsRefusedWithTheRemedy() {
        assertThatThrownBy(() -> read("")).isInstanceOf(Failure.class).hasMessageContaining("is empty");
        assertThatThrownBy(() -> read("sites:\n\t- label: a\n")).hasMessageContainingAll("line 2", "with spaces");
        assertThatThrownBy(() -> read("sites:\n- label: Évora\n", StandardCharsets.ISO_8859_1))
                .hasMessageContaining("Save it as UTF-8");
        assertThatThrownBy(() -> read("sites:\n" + "- label: a\n".repeat(21)))
                .hasMessageContaining("21 sites; the limit is 20");
        assertThatThrownBy(() -> SitesFile.read(folder.resolve("none.yaml"))).hasMessageContaining("cannot read");
    }

    @Test
    void aSiteGetsItsOwnLoginAndNeverThatOfTheConsole() throws IOException {
        List<Site> sites = read("sites:\n- {label: W, cluster: w}\n- {label: E, cluster: e, passwordFile: p}\n");
        Map<String, String> environment = new HashMap<>(Map.of("HOLDFAST_USER", "x", "HOLDFAST_PASSWORD_FILE", "/y"));

        SiteProcess.setLogin(sites.getFirst(), environment);
        assertThat(environment).isEmpty();

        SiteProcess.setLogin(sites.getLast(), environment);
        assertThat(environment)
                .isEqualTo(Map.of(
                        "HOLDFAST_USER",
                        "auditor",
                        "HOLDFAST_PASSWORD_FILE",
                        folder.resolve("p").toString()));
    }

    private List<Site> read(String text) throws IOException {
        return read(text, StandardCharsets.UTF_8);
    }

    private List<Site> read(String text, Charset charset) throws IOException {
        return SitesFile.read(Files.writeString(folder.resolve("sites.yaml"), text, charset));
    }
}
