package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import org.junit.jupiter.api.Test;

class GuestSpecTextTest {

    private static final String GUEST = """
            name: db
            command: [db]
            address: 10.77.0.50
            port: 80
            probe: {kind: tcp}
            """;

    @Test
    void aPersonWhoFillsInOneEmptyListChangesNoOther() {
        String shown = GuestSpecText.yaml(read(GUEST));

        String edited = shown.replaceFirst("(targets: .*)\\[]", "$1[a, b]");

        assertThat(GuestSpecFile.parse("db.yaml", edited))
                .isEqualTo(new GuestSpecReading.Accepted(read(GUEST + "replication: {targets: [a, b]}")));
    }

    @Test
    void aFileThatAnEarlierReleaseWroteWithAliasesIsStillRead() {
        String withAliases = GUEST + """
                replication: {targets: &id001 []}
                nodes: {allowed: *id001, preferred: *id001}
                """;

        assertThat(read(withAliases)).isEqualTo(read(GUEST));
    }

    private static GuestSpec read(String text) {
        return ((GuestSpecReading.Accepted) GuestSpecFile.parse("db.yaml", text)).spec();
    }
}
