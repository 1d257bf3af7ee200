package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class GuestChecksTest {

    private static final GuestSpec DB = CheckedNode.spec("db", "command: [sh]");
    private static final GuestSpec WEB = CheckedNode.spec("web", "command: [sh]");

    @Test
    void aCheckThatHangsIsALackOfItsGuestAndIsNotBegunAgain() throws InterruptedException {
        Semaphore disk = new Semaphore(0);
        AtomicInteger begun = new AtomicInteger();
        Function<GuestSpec, Optional<String>> check = guest -> {
            if (guest == DB) {
                begun.incrementAndGet();
                disk.acquireUninterruptibly();
            }
            return Optional.empty();
        };
        try (GuestChecks checks = new GuestChecks(Duration.ofSeconds(1))) {
            assertThat(checks.run(List.of(DB, WEB), check)).isEqualTo(Map.of("db", GuestChecks.HANGS));
            assertThat(checks.run(List.of(DB, WEB), check)).isEqualTo(Map.of("db", GuestChecks.HANGS));
            assertThat(begun).hasValue(1);
        } finally {
            disk.release();
        }
    }

    @Test
    void aSentenceIsCutBetweenCharacters() throws InterruptedException {
        try (GuestChecks checks = new GuestChecks(Duration.ofMinutes(1))) {
            assertThat(checks.run(List.of(DB), _ -> Optional.of("a" + "ü".repeat(200))))
                    .containsEntry("db", "a" + "ü".repeat(79));
        }
    }
}
