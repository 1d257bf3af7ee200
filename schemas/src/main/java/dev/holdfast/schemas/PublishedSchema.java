package dev.holdfast.schemas;

import java.util.function.Supplier;
import org.apache.avro.Schema;

/** A value schema as the outside sees it. Its text is parsed on first use: most processes need few of the older ones. */
public final class PublishedSchema {

    private final String subject;
    private final int version;
    private final int id;
    private final boolean released;
    private final Supplier<Schema> source;
    private volatile Schema schema;

    PublishedSchema(String subject, int version, int id, Supplier<Schema> source, boolean released) {
        this.subject = subject;
        this.version = version;
        this.id = id;
        this.source = source;
        this.released = released;
    }

    /** {@code <topic>-value}. */
    public String subject() {
        return subject;
    }

    /** 1, 2, … within the subject. */
    public int version() {
        return version;
    }

    /** Derived from the content, see {@link SchemaId}. */
    public int id() {
        return id;
    }

    /** Whether it is one of the frozen copies; false for a schema that is still being worked on. */
    public boolean released() {
        return released;
    }

    /** @throws IllegalArgumentException if the frozen copy is missing or was changed */
    public Schema schema() {
        if (schema == null) {
            synchronized (this) {
                if (schema == null) {
                    schema = source.get();
                }
            }
        }
        return schema;
    }

    @Override
    public String toString() {
        return subject + " version " + version;
    }
}
