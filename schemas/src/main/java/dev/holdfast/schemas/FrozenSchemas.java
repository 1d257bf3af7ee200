package dev.holdfast.schemas;

import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/**
 * Copies of released value schemas, {@code src/main/frozen/<subject>/<version>.avsc}. What they describe stands on the
 * topics of running clusters, so they are never changed; {@code index.txt} names the id of each, which gives a change
 * away.
 */
final class FrozenSchemas {

    /** One line per schema: subject, version, id; versions of a subject in ascending order. */
    static final String INDEX = "index.txt";

    private static final List<String> LINES = SchemaFiles.resource("frozen/" + INDEX).orElse("").lines().toList();

    private FrozenSchemas() {}

    /** A line of the index. */
    record Entry(String subject, int version, int id) {}

    static Stream<Entry> entries(String subject) {
        return LINES.stream()
                .map(line -> line.split(" "))
                .filter(words -> words[0].equals(subject))
                .map(words -> new Entry(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2])));
    }

    /** Path of a frozen schema below the folder of all of them. */
    static String path(String subject, int version) {
        return subject + "/" + version + ".avsc";
    }

    /** @throws IllegalArgumentException if it is missing or was changed */
    static Schema read(Entry entry) {
        String path = "frozen/" + path(entry.subject(), entry.version());
        String text = SchemaFiles.resource(path)
                .orElseThrow(() -> new IllegalArgumentException("released schema " + path + " is missing"));
        Schema schema = new Schema.Parser().parse(text);
        int id = SchemaId.of(schema);
        if (id != entry.id()) {
            throw new IllegalArgumentException(
                    "released schema " + path + " was changed: its id is " + id + ", was " + entry.id());
        }
        return schema;
    }
}
