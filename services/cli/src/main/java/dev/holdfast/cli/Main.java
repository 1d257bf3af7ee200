package dev.holdfast.cli;

import dev.holdfast.schemas.SchemaCatalogue;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/** The command line's process. */
public final class Main {

    /** Nothing in these logs for people, and setting Logback up would take a good part of their time. */
    private static final Set<String> WITHOUT_LOG = Set.of("status", "doctor", "guests", "replicas", "events", "why");

    private Main() {}

    public static void main(String[] args) {
        System.exit(run(args));
    }

    /** Returns the exit code. */
    public static int run(String... args) {
        if (args.length == 1 && (args[0].equals("--version") || args[0].equals("-V"))) {
            System.out.println(String.join(System.lineSeparator(), new Version().getVersion()));
            return 0;
        }
        OptionalInt answered = NodeCaller.ask(List.of(args), System.getenv(), System.out, System.err);
        if (answered.isPresent()) {
            return answered.getAsInt();
        }
        // Before anything logs: what Kafka's clients have to say while a broker is away is not for the user's terminal.
        if (System.getProperty("logback.configurationFile") == null) {
            System.setProperty("logback.configurationFile", "holdfast-cli-logback.xml");
            if (args.length > 0 && WITHOUT_LOG.contains(args[0]) && System.getenv("HOLDFAST_LOG") == null) {
                System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
                System.setProperty("slf4j.internal.verbosity", "WARN");
            }
        }
        // Two clusters' nodes may have the same names, one after the other, in one process.
        Security.setProperty("networkaddress.cache.ttl", "0");
        if (args.length > 0 && WITHOUT_LOG.contains(args[0])) {
            Thread.ofPlatform().daemon().name("schemas").start(Main::parseSchemas);
        }
        return Holdfast.commandLineFor(args)
                .setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8))
                .execute(args);
    }

    /** That takes a quarter of these commands' time, and another core can do it while they connect to the cluster. */
    private static void parseSchemas() {
        SchemaCatalogue catalogue = SchemaCatalogue.load();
        catalogue.subjects().forEach(catalogue::versions);
    }
}
