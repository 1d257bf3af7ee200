package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandTest {

    @Test
    void errorsAreDroppedUnlessTheyAreAskedFor() throws IOException {
        List<String> words = List.of("sh", "-c", "cat; echo out; echo err >&2; exit 3");

        assertThat(Command.of(words).run()).isEqualTo(new Command.Result(3, "out\n"));
        assertThat(Command.of(words).withErrors().run()).isEqualTo(new Command.Result(3, "out\nerr\n"));
    }

    @Test
    void outputPastTheLimitIsDroppedAndHoldsNobodyUp() throws IOException {
        Command.Result result =
                Command.of("head", "-c", "50000000", "/dev/zero").run();

        assertThat(result.succeeded()).isTrue();
        assertThat(result.output().length()).isEqualTo(Command.MOST_OUTPUT_BYTES);
    }

    @Test
    void aProgramThatHangsIsKilledAtItsLimit() throws IOException {
        Command.Result result =
                Command.of("sleep", "86400").within(Duration.ofMillis(50)).run();

        assertThat(result.timedOut()).isTrue();
        assertThat(result.succeeded()).isFalse();
        awaitNoSleeper();
    }

    @Test
    void anInterruptKillsTheProgramAndStaysSet() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(Command.of("sleep", "86400").unlimited()::run).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        awaitNoSleeper();
    }

    @Test
    void aMissingProgramIsNamed() {
        assertThatThrownBy(Command.of("no-such-program")::run).hasMessageContaining("no-such-program");
        assertThat(Command.of("no-such-program").attempt())
                .matches(result -> !result.succeeded() && !result.timedOut())
                .matches(result -> result.output().contains("no-such-program"));
    }

    private static void awaitNoSleeper() {
        ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").endsWith("86400"))
                .forEach(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofMinutes(1)));
    }
}
