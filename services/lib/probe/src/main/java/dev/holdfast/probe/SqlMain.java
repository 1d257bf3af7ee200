package dev.holdfast.probe;

import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.host.process.Deadline;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The other end of {@link SqlProcess}. It ends with its input. An answer that is too large for its heap fails only that one probe. */
@NullMarked
public final class SqlMain {
    private static final int MOST_PROBES = 1000;

    private SqlMain() {}

    record Question(long number, String probe, SqlQuestion sql, Duration timeout) {
        void write(DataOutputStream out) throws IOException {
            out.writeLong(number);
            out.writeUTF(probe);
            out.writeUTF(sql.url());
            for (String optional : Arrays.asList(sql.user(), sql.password())) {
                out.writeBoolean(optional != null);
                out.writeUTF(Objects.requireNonNullElse(optional, ""));
            }
            out.writeUTF(sql.query());
            out.writeLong(timeout.toNanos());
            out.flush();
        }

        static Question read(DataInputStream in) throws IOException {
            return new Question(
                    in.readLong(),
                    in.readUTF(),
                    new SqlQuestion(in.readUTF(), optional(in), optional(in), in.readUTF()),
                    Duration.ofNanos(in.readLong()));
        }

        private static @Nullable String optional(DataInputStream in) throws IOException {
            boolean isThere = in.readBoolean();
            String text = in.readUTF();
            return isThere ? text : null;
        }
    }

    record Answer(long number, ProbeResult result) {
        void write(DataOutputStream out) throws IOException {
            out.writeLong(number);
            switch (result) {
                case ProbeResult.Answering(Duration took) -> out.writeUTF("a" + took);
                case ProbeResult.Refusing(String reason) -> out.writeUTF("r" + reason);
                case ProbeResult.Failing failure -> out.writeUTF("f" + failure.reason());
            }
            out.flush();
        }

        static Answer read(DataInputStream in) throws IOException {
            long number = in.readLong();
            String text = in.readUTF();
            return new Answer(
                    number,
                    switch (text.charAt(0)) {
                        case 'a' -> new ProbeResult.Answering(Duration.parse(text.substring(1)));
                        case 'r' -> new ProbeResult.Refusing(text.substring(1));
                        default -> new ProbeResult.Failing(text.substring(1));
                    });
        }
    }

    public static void main(String[] arguments) throws IOException {
        DataOutputStream answers =
                new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
        System.setOut(System.err);
        DriverManager.getDrivers();
        answers.writeBoolean(true);
        answers.flush();
        SequencedMap<String, Deadline> deadlines = new LinkedHashMap<>();
        try (DataInputStream questions = new DataInputStream(System.in)) {
            while (true) {
                Question question = Question.read(questions);
                Deadline deadline = deadlines.computeIfAbsent(question.probe(), Deadline::new);
                deadlines.putLast(question.probe(), deadline);
                if (deadlines.size() > MOST_PROBES) {
                    deadlines.pollFirstEntry();
                }
                // Not a virtual one: a driver that computes without end would keep it from its timeout.
                Thread.ofPlatform().daemon().start(() -> answer(question, deadline, answers));
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static void answer(Question question, Deadline deadline, DataOutputStream answers) {
        try {
            ProbeResult result = Probe.ask(deadline, question.sql(), question.timeout());
            if (result.equals(Probe.TOO_LARGE)) {
                // The answer of another guest may have filled the heap.
                result = Probe.ask(deadline, question.sql(), question.timeout());
            }
            Answer answer = new Answer(question.number(), result);
            synchronized (answers) {
                answer.write(answers);
            }
        } catch (IOException | InterruptedException _) {
            Runtime.getRuntime().halt(1);
        }
    }
}
