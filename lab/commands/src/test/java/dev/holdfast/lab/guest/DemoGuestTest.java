package dev.holdfast.lab.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Placeholders;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoGuestTest {

    @TempDir
    Path folder;

    @Test
    void thePlainDemoRunsTheDatabaseThatComesWithHoldfast() {
        assertThat(DemoGuest.ALL.getFirst()).isEqualTo(DemoGuest.ofKind("builtin").orElseThrow());
        assertThat(DemoGuest.ALL.getFirst().missing()).isEmpty();
        assertThat(DemoGuest.ofKind("oracle")).isEmpty();
    }

    @Test
    void postgresqlRunsAsTheUserThatItWantsAndWithAScriptThatNeedsNoPlaceholder() {
        DemoGuest postgres = DemoGuest.ofKind("postgres").orElseThrow();
        assumeThat(postgres.missing()).isEmpty();

        GuestSpec spec = postgres.spec("127.77.100.1", folder, Duration.ofSeconds(5));

        assertThat(spec.runAs() == null).isEqualTo(!PostgresPrograms.isRoot());
        Placeholders values = new Placeholders("postgres", "/v", "127.77.100.1", 5432, "a", 1, "/java", "/lib");
        assertThat(spec.commandWith(values).getLast()).contains("${up%.*}").doesNotContain("$${");
        assertThat(spec.environmentWith(values)).containsEntry("data", "/v/data");
    }
}
