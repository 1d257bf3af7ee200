package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdfast.cli.Main;
import dev.holdfast.host.process.JavaProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * The release after this one: its sources with more fields in a beat, a report, the state and the journal, and with one more
 * kind of report. What is changed is compiled into a folder that stands before this release on the class path.
 */
final class NextRelease {

    /** What its nodes say of themselves in the new fields. */
    static final String NAME = "next";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path CORE = ROOT.resolve("services/core/src/main/java/dev/holdfast/core");
    private static final Path TOPICS = ROOT.resolve("schemas/src/main/java/dev/holdfast/schemas/TopicCatalogue.java");

    private final JavaProgram program;

    private NextRelease(JavaProgram program) {
        this.program = program;
    }

    /** Makes it, in that folder. */
    static NextRelease in(Path folder) throws IOException {
        JavaProgram own = JavaProgram.ofThisProcess();
        Path classes = Files.createDirectories(folder.resolve("classes"));
        addField(classes, "Heartbeat");
        addField(classes, "GuestStarted");
        addField(classes, "NodeState");
        addField(classes, "JournalInput");
        Files.writeString(classes.resolve("avro/GuestPaused.avsc"), """
                {"type": "record", "name": "GuestPaused", "namespace": "dev.holdfast", "doc": "A guest stands still.",
                 "fields": [{"name": "guest", "type": "string"}, {"name": "epoch", "type": "long"},
                  {"name": "node", "type": "string"}, {"name": "incarnation", "type": "Incarnation"},
                  {"name": "atNs", "type": "long"}]}""");
        List<Path> sources = List.of(
                source(folder, CORE.resolve("message/Heartbeat.java"), text -> withField(text, "Heartbeat", NAME)),
                source(folder, CORE.resolve("message/GuestReport.java"), text -> replace(
                        withField(text, "GuestStarted", NAME),
                        "    /** The guest's process was started;", """
                            record GuestPaused(String guest, long epoch, String node, Incarnation incarnation, Duration at)
                                    implements GuestReport {
                                @Override
                                public String summary() {
                                    return guest + " stands still";
                                }
                            }

                            /** The guest's process was started;""")),
                source(folder, CORE.resolve("event/JournalEntry.java"), text -> withField(text, "JournalInput", NAME)),
                source(folder, CORE.resolve("state/NodeState.java"), text -> withField(text, "NodeState", "")),
                source(folder, CORE.resolve("state/NodeEdit.java"), NextRelease::keepingRelease),
                source(folder, TOPICS, text -> replace(text, "\"GuestHealth\"", "\"GuestHealth\", \"GuestPaused\"")));
        compile(sources, classes, own.classPath());
        return new NextRelease(new JavaProgram(own.java(), classes + File.pathSeparator + own.classPath()));
    }

    String classPath() {
        return program.classPath();
    }

    /** Its command line, as a process of its own; returns all that it wrote. */
    String holdfast(int expected, Path data, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                program.java().toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED", "-Dsun.net.inetaddr.ttl=0", "-cp", program.classPath(),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.toString()));
        return Command.run(expected, data, command);
    }

    private static void addField(Path classes, String record) throws IOException {
        ObjectNode schema = (ObjectNode) JSON.readTree(
                Files.readString(ROOT.resolve("schemas/src/main/avro/" + record + ".avsc")));
        schema.withArray("fields").addObject()
                .put("name", "release").put("type", "string").put("default", "").put("doc", "Which release wrote it.");
        Files.createDirectories(classes.resolve("avro"));
        Files.writeString(classes.resolve("avro/" + record + ".avsc"), schema.toPrettyString());
    }

    private interface Change {
        String of(String text);
    }

    private static Path source(Path folder, Path original, Change change) throws IOException {
        Path changed = Files.createDirectories(folder.resolve("sources")).resolve(original.getFileName());
        return Files.writeString(changed, change.of(Files.readString(original)));
    }

    /** A record with one more component, which whoever does not name it gets with that value. */
    private static String withField(String text, String record, String value) {
        int open = text.indexOf("record " + record + "(") + ("record " + record).length();
        int close = text.indexOf(')', open);
        int body = text.indexOf('{', close) + 1;
        String components = text.substring(open + 1, close);
        // A comma inside of a type's brackets separates no components.
        List<String> names = Stream.of(components.replaceAll("<[^>]*>", "").split(","))
                .map(component -> component.strip().split("\\s+")[1])
                .toList();
        return text.substring(0, close) + ", String release" + text.substring(close, body)
                + "\n    public " + record + "(" + components + ") {\n        this(" + String.join(", ", names) + ", \"" + value
                + "\");\n    }\n" + text.substring(body);
    }

    private static String keepingRelease(String text) {
        String kept = replace(text, "Replaced replaced;\n", "Replaced replaced;\n    String release;\n");
        kept = replace(kept, "replaced = node.replaced();", "replaced = node.replaced();\n        release = node.release();");
        kept = replace(kept, "sentAt = beat.sentAt();", "sentAt = beat.sentAt();\n        release = beat.release();");
        return kept.replaceFirst("(return new NodeState\\([^;]*)\\);", "$1, release);");
    }

    private static String replace(String text, String old, String now) {
        assertThat(text).contains(old);
        return text.replace(old, now);
    }

    private static void compile(List<Path> sources, Path classes, String classPath) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp", classPath));
        sources.forEach(source -> arguments.add(source.toString()));
        assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new))).as("the next release compiles").isZero();
    }
}
