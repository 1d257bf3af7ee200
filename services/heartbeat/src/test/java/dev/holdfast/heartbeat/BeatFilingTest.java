package dev.holdfast.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.agent.DiskRule;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.node.Incarnation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BeatFilingTest {
    private static final Incarnation LIFE = new Incarnation(1, 1);

    private KnownBeat acknowledged = new KnownBeat(LIFE, 10, 30);
    private long sent = 10;

    @Test
    void aLongCutDoesNotMakeTheDiskLookOlder(@TempDir Path folder) throws IOException {
        BeatsFile file = new BeatsFile(folder);
        try (BeatFiling filing = new BeatFiling(
                "a", file, () -> Optional.of(acknowledged), () -> sent - acknowledged.seq(), new SeenBeats())) {
            filing.look();
            assertThat(file.read().of("a")).contains(acknowledged);

            sent = 5000;
            filing.look();
            KnownBeat firstAfterCut = new KnownBeat(LIFE, sent, 31);
            assertThat(DiskRule.diskWentBack(LIFE, file.read().of("a").orElse(null), firstAfterCut))
                    .isFalse();

            acknowledged = firstAfterCut;
            filing.look();
            assertThat(file.read().of("a")).contains(firstAfterCut);
        }
    }

    @Test
    void aDiskWithoutRoomForgetsItsHeartbeatsUntilItHasRoomAgain(@TempDir Path folder) throws IOException {
        BeatsFile file = new BeatsFile(folder);
        try (BeatFiling filing = new BeatFiling("a", file, () -> Optional.of(acknowledged), () -> 0, new SeenBeats())) {
            filing.look();
            String draft = ".beats." + ProcessHandle.current().pid() + "-"
                    + Thread.currentThread().threadId() + ".next";
            Path inTheWay = Files.createDirectories(folder.resolve(draft).resolve("full"));
            acknowledged = new KnownBeat(LIFE, 5000, 9000);

            filing.look();
            assertThat(file.read().of("a"))
                    .as("an old one would prove that the disk went back")
                    .isEmpty();

            Files.delete(inTheWay);
            filing.look();
            assertThat(file.read().of("a")).contains(acknowledged);
        }
    }

    @Test
    void aNodeThatIsInterruptedAtItsEndKeepsItsEvidence(@TempDir Path folder) throws IOException {
        BeatsFile file = new BeatsFile(folder);
        BeatFiling filing = new BeatFiling("a", file, () -> Optional.of(acknowledged), () -> 0, new SeenBeats());
        filing.look();
        KnownBeat last = new KnownBeat(LIFE, 11, 33);
        acknowledged = last;

        Thread.currentThread().interrupt();
        filing.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(file.read().of("a")).contains(last);

        acknowledged = new KnownBeat(LIFE, 5000, 9000);
        filing.look();
        assertThat(file.read().of("a"))
                .as("the file is the next incarnation's by now")
                .contains(last);
    }
}
