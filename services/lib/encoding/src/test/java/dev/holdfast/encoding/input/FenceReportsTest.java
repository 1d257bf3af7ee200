package dev.holdfast.encoding.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.encoding.signature.SignedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What nodes say of fence devices: whose word it is, and what it cannot say. */
class FenceReportsTest {

    private static List<Record> aboutA(String detail) {
        return List.of(
                new FenceCheck("a", "bmc", "b", "digest", Power.ON, null, Duration.ZERO, detail, Instant.EPOCH, null),
                new FenceReport("a", new Incarnation(1, 1), true, "b", detail, 7, "bmc", Duration.ZERO),
                new PowerOnReport("a", 7, "b", true, detail));
    }

    @Test
    void theNodeThatRanTheAgentSignsAndTheKeyNamesTheVictim() {
        assertThat(aboutA("")).allSatisfy(report -> {
            assertThat(SignedRecord.writerOf(report)).contains("b");
            assertThat(Impossible.in("a", report)).isEmpty();
            assertThat(Impossible.in("b", report).map(Impossible::field)).contains("key");
        });
    }

    @Test
    void whatGoesIntoTheStateIsBounded() {
        assertThat(aboutA("x".repeat(4_001)))
                .allSatisfy(report -> assertThat(Impossible.in("a", report).map(Impossible::field))
                        .contains("detail"));
    }
}
