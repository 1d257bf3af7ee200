package dev.holdfast.console.manage;

import dev.holdfast.console.act.AnswerPage;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.live.Recent;
import dev.holdfast.console.page.ShortForms;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks that run in this console, or have just ended. A form that is sent twice runs once. */
public final class Jobs {

    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);
    private static final int MOST_RUNNING = 8;
    private static final int REMEMBERED = 256;
    private static final int MOST_LINES = 200;

    private final Path data;
    private final Recent<String, Job> jobs = new Recent<>(REMEMBERED);
    private final Semaphore running = new Semaphore(MOST_RUNNING);

    /** @param data the cluster's folder */
    public Jobs(Path data) {
        this.data = data;
    }

    Path data() {
        return data;
    }

    /** Only its own session finds a job. */
    Optional<Job> find(Request request) {
        return jobs.get(key(request));
    }

    synchronized void start(Task task, Request form, String who) {
        if (find(form).isPresent()) {
            return;
        }
        if (!running.tryAcquire()) {
            throw Failure.failed(
                    "This console runs " + MOST_RUNNING + " tasks, which is the limit. Try again when one has ended.");
        }
        Job job = new Job(task, form);
        jobs.put(key(form), job);
        Thread.ofPlatform().daemon().name("task").start(() -> {
            try (ClusterAccess access = form.visitor().connect()) {
                Operator operator =
                        new Operator(access, who, form.parameter("why").orElse(""), PATIENCE);
                job.end(
                        true,
                        new TaskRun(new OperationContext(operator, form.visitor()::connect, data, job), form)
                                .run(task));
            } catch (Failure | RequestRefused failed) {
                job.end(false, failed.getMessage());
            } catch (RuntimeException unexpected) {
                LOG.error("{} failed", task, unexpected);
                job.end(false, "An unexpected error occurred. The console's log has it.");
            } finally {
                running.release();
            }
        });
    }

    private static String key(Request request) {
        return request.visitor().token() + request.parameter("id").orElse("");
    }

    /** One run of a task, and what it has said. */
    static final class Job implements ProgressListener {

        final Task task;
        final Request form;
        private final List<String> lines = new ArrayList<>();
        private volatile String progress = "Working on it.";
        private Boolean succeeded;

        Job(Task task, Request form) {
            this.task = task;
            this.form = form;
        }

        @Override
        public synchronized void accept(String line) {
            if (lines.size() == MOST_LINES) {
                lines.removeFirst();
            }
            lines.add(line);
        }

        @Override
        public ProgressListener.Copy copy(String what, long bytes) {
            return done -> progress = what + ": " + Size.of(done) + " of " + Size.of(bytes);
        }

        @Override
        public ProgressListener.Transfer transfer() {
            return (step, done, total) ->
                    progress = step + ": " + Size.of(done) + (total == 0 ? "" : " of " + Size.of(total));
        }

        synchronized void end(boolean well, String result) {
            if (well) {
                lines.removeIf(line -> line.startsWith("waiting "));
            }
            result.lines().forEach(this);
            succeeded = well;
        }

        synchronized AnswerPage page(UnaryOperator<String> mask) {
            List<String> shown = Stream.concat(
                            lines.stream(), Stream.of(progress).filter(_ -> succeeded == null))
                    .map(mask)
                    .map(ShortForms::of)
                    .toList();
            if (succeeded == null) {
                return new AnswerPage("In progress", "", shown, true, "");
            }
            String again = Link.to(
                    "/task",
                    "do",
                    task.word(),
                    "guest",
                    form.parameter("guest").orElse(""),
                    "keys",
                    form.parameter("keys").orElse(""),
                    "image",
                    form.parameter("image").orElse(""),
                    "id",
                    form.parameter("id").orElse(""));
            return new AnswerPage(
                    succeeded ? "Done" : "Failed",
                    succeeded ? "ok" : "bad",
                    shown,
                    false,
                    succeeded && task != Task.IMPORT ? "" : again);
        }
    }
}
