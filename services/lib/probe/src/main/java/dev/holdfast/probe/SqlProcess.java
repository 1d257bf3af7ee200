package dev.holdfast.probe;

import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.host.process.ClassArchive;
import dev.holdfast.host.process.JavaProgram;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs SQL probes in a small process of their own. A driver holds a server's message of any length, so in the node's process one
 * answer of a guest could fill the heap and end the node. The process starts at the first question, and ends a minute after the last.
 */
@NullMarked
final class SqlProcess {
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration STARTS_WITHIN = Duration.ofSeconds(30);
    /** The process keeps the probe's timeout itself. One that takes this much longer hangs. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final Duration SLICE = Duration.ofSeconds(1);
    private static final AtomicLong NUMBERS = new AtomicLong();
    private static @Nullable SqlProcess present;

    private final Process process;
    private final DataOutputStream questions;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final Map<Long, CompletableFuture<ProbeResult>> open = new ConcurrentHashMap<>();
    private volatile long usedNanos = System.nanoTime();
    private volatile boolean hasEnded;

    private SqlProcess() throws IOException {
        JavaProgram program = JavaProgram.ofThisProcess().withAllJars();
        List<String> command = new ArrayList<>(List.of(
                program.java().toString(),
                "-Xms4m",
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "--enable-native-access=ALL-UNNAMED"));
        // Trust stores and the lookup of names are those of the node.
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.matches("(javax|java|jdk|sun)\\.(net|security)\\..*"))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(ClassArchive.optionsFor(program.classPath()));
        command.add(SqlMain.class.getName());
        this.process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        this.questions = new DataOutputStream(process.getOutputStream());
        Thread.ofPlatform().daemon().name("sql-answers").start(this::readAnswers);
        Thread.ofVirtual().name("sql-idle").start(this::endWhenIdle);
    }

    /** A failure of the process is never taken for the guest's silence. */
    static ProbeResult ask(String probe, SqlQuestion question, Duration timeout) throws InterruptedException {
        try {
            try {
                return running().answer(probe, question, timeout);
            } catch (IOException _) {
                return running().answer(probe, question, timeout);
            }
        } catch (IOException failed) {
            return new ProbeResult.Refusing(Refused.notAsked("its process for SQL fails: " + failed.getMessage())
                    .getMessage());
        }
    }

    private static synchronized SqlProcess running() throws IOException {
        if (present == null || present.hasEnded) {
            present = new SqlProcess();
        }
        present.usedNanos = System.nanoTime();
        return present;
    }

    private ProbeResult answer(String probe, SqlQuestion question, Duration timeout)
            throws IOException, InterruptedException {
        long number = NUMBERS.incrementAndGet();
        CompletableFuture<ProbeResult> answer = new CompletableFuture<>();
        open.put(number, answer);
        try {
            await(ready, STARTS_WITHIN);
            synchronized (questions) {
                new SqlMain.Question(number, probe, question, timeout).write(questions);
            }
            return await(answer, timeout.plus(GRACE));
        } catch (IOException failed) {
            end();
            throw failed;
        } finally {
            open.remove(number);
        }
    }

    /** It counts slices, so that a host which stood still does not take the process for hung. */
    private <T> T await(CompletableFuture<T> future, Duration limit) throws IOException, InterruptedException {
        for (long slice = 0; slice <= limit.dividedBy(SLICE) && !hasEnded; slice++) {
            try {
                return future.get(SLICE.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException _) {
                usedNanos = System.nanoTime();
            }
        }
        throw new IOException(hasEnded ? "it has ended" : "it does not answer");
    }

    private void readAnswers() {
        try (DataInputStream answers = new DataInputStream(process.getInputStream())) {
            ready.complete(answers.readBoolean());
            while (true) {
                SqlMain.Answer answer = SqlMain.Answer.read(answers);
                Optional.ofNullable(open.get(answer.number())).ifPresent(waiting -> waiting.complete(answer.result()));
            }
        } catch (IOException _) {
            end();
        }
    }

    private void endWhenIdle() {
        while (!hasEnded && System.nanoTime() - usedNanos < IDLE.toNanos()) {
            LockSupport.parkNanos(GRACE.toNanos());
        }
        end();
    }

    private void end() {
        hasEnded = true;
        process.destroyForcibly();
    }
}
