package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.util.List;

/** How to find out that a guest's real service answers. Goes to the guest's own address and port. */
public sealed interface ProbeSpec {

    /** When to probe and when silence counts; never {@code null}. */
    ProbeTiming timing();

    /** The guest answers when a TCP connection opens. */
    record Tcp(ProbeTiming timing) implements ProbeSpec, Buildable<Tcp> {
        public static final Tcp DEFAULT = builder().build();

        public Tcp {
            new Checks().given("timing", timing).refuseIfAny();
        }

        public static RecordBuilder<Tcp> builder() {
            return RecordBuilder.of(Tcp.class).set(Tcp::timing, ProbeTiming.DEFAULT);
        }
    }

    /**
     * The guest answers when a GET of the path returns a status within the range; redirects are not followed.
     *
     * @param path        begins with '/', at most 2,048 characters; placeholders are expanded
     * @param leastStatus lowest status that counts as an answer, 100 to 599
     * @param mostStatus  highest status that counts as an answer, leastStatus to 599
     */
    record Http(String path, int leastStatus, int mostStatus, ProbeTiming timing)
            implements ProbeSpec, Buildable<Http> {
        public Http {
            new Checks()
                    .text("path", path, 2_048)
                    .that(path == null || path.startsWith("/"), "path", path, "must begin with '/'")
                    .placeholders("path", path)
                    .between("leastStatus", leastStatus, 100, 599)
                    .between("mostStatus", mostStatus, 100, 599)
                    .that(mostStatus >= leastStatus, "mostStatus", Integer.toString(mostStatus),
                            "must not be below leastStatus %d".formatted(leastStatus))
                    .given("timing", timing)
                    .refuseIfAny();
        }

        public static RecordBuilder<Http> builder() {
            return RecordBuilder.of(Http.class)
                    .set(Http::path, "/")
                    .set(Http::leastStatus, 200)
                    .set(Http::mostStatus, 399)
                    .set(Http::timing, ProbeTiming.DEFAULT);
        }
    }

    /**
     * The guest answers when a query over JDBC returns. The driver must be on Holdfast's class path;
     * HSQLDB's is.
     *
     * @param url      JDBC URL, at most 2,048 characters; placeholders are expanded
     * @param user     {@code null} if the database wants none
     * @param password {@code null} if the database wants none
     * @param query    one statement that returns quickly, at most 2,048 characters
     */
    record Sql(String url, String user, String password, String query, ProbeTiming timing)
            implements ProbeSpec, Buildable<Sql> {
        public Sql {
            new Checks()
                    .text("url", url, 2_048)
                    .that(url == null || url.startsWith("jdbc:"), "url", url, "must begin with 'jdbc:'")
                    .placeholders("url", url)
                    .text("user", user == null ? "" : user, 256)
                    .secret("password", password, 256)
                    .text("query", query, 2_048)
                    .that(query == null || !query.isBlank(), "query", query, "must not be empty, for example SELECT 1")
                    .given("timing", timing)
                    .refuseIfAny();
        }

        public static RecordBuilder<Sql> builder() {
            return RecordBuilder.of(Sql.class).set(Sql::timing, ProbeTiming.DEFAULT);
        }

        /** Without the password: specs are printed in messages and logs. */
        @Override
        public String toString() {
            return "Sql[url=%s, user=%s, query=%s, timing=%s]".formatted(url, user, query, timing);
        }
    }

    /**
     * The guest answers when a program on its node ends with 0 within the timeout; it runs as the guest's user.
     *
     * @param command program and arguments, as a guest's; placeholders are expanded
     */
    record Command(List<String> command, ProbeTiming timing) implements ProbeSpec, Buildable<Command> {
        public Command {
            Checks checks = new Checks();
            ProcessRules.command(checks, "command", command);
            checks.given("timing", timing).refuseIfAny();
            command = List.copyOf(command);
        }

        public static RecordBuilder<Command> builder() {
            return RecordBuilder.of(Command.class).set(Command::timing, ProbeTiming.DEFAULT);
        }
    }

    /** The guest, a virtual machine, answers when the QEMU guest agent in it does. */
    record Agent(ProbeTiming timing) implements ProbeSpec, Buildable<Agent> {
        public Agent {
            new Checks().given("timing", timing).refuseIfAny();
        }

        public static RecordBuilder<Agent> builder() {
            return RecordBuilder.of(Agent.class).set(Agent::timing, ProbeTiming.DEFAULT);
        }
    }

    /** The guest answers when Remote Desktop replies to a connection request. Nobody logs in. */
    record Rdp(ProbeTiming timing) implements ProbeSpec, Buildable<Rdp> {

        public Rdp {
            new Checks().given("timing", timing).refuseIfAny();
        }

        public static RecordBuilder<Rdp> builder() {
            return RecordBuilder.of(Rdp.class).set(Rdp::timing, ProbeTiming.DEFAULT);
        }
    }
}
