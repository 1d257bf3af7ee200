package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShortFormsTest {

    @Test
    void aProvenNameStandsOnceUnlessItsOwnerGaveAnother() {
        assertThat(ShortForms.of("DISARMED by ann (proven; says ann)")).isEqualTo("DISARMED by ann (proven)");
        assertThat(ShortForms.of("by joann (proven; says ann)")).isEqualTo("by joann (proven; says ann)");
    }

    @Test
    void theKeyOfAViewerIsLeftOut() {
        assertThat(ShortForms.of("open at 10.0.0.1 port 19089, key " + "a1".repeat(32)))
                .isEqualTo("open at 10.0.0.1 port 19089");
    }
}
