package dev.holdfast.console.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.view.Failure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class FoldQueueTest {

    @Test
    void oneRequestTooManyIsRefusedAndTheOthersAreAnswered() throws Exception {
        CompletableFuture<String> fold = new CompletableFuture<>();
        try (FoldQueue queue = new FoldQueue();
                ExecutorService people = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<String> answers = new ExecutorCompletionService<>(people);
            for (int i = 0; i <= FoldQueue.MOST_WAITING; i++) {
                answers.submit(() -> queue.ask(fold::join));
            }

            Throwable first = answers.take().exceptionNow();
            fold.complete("folded");

            assertThat(first).isInstanceOf(Failure.class).hasMessageContaining("Try again in a few seconds");
            for (int i = 0; i < FoldQueue.MOST_WAITING; i++) {
                assertThat(answers.take().get()).isEqualTo("folded");
            }
        }
    }

    @Test
    void anErrorIsPassedOnWithoutPasswords() {
        try (FoldQueue queue = new FoldQueue()) {
            assertThatThrownBy(() -> queue.ask(() -> {
                        throw new IllegalStateException("password=marked");
                    }))
                    .isInstanceOf(Failure.class)
                    .hasMessage("reading the journal failed: password=(masked)");
        }
    }
}
