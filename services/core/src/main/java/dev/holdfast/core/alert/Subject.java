package dev.holdfast.core.alert;

import java.util.Locale;

/**
 * What a person can work on. A node and a guest may have the same name.
 *
 * @param name of the node or guest; {@code cluster} for the cluster
 */
public record Subject(Kind kind, String name) {

    public static final Subject CLUSTER = new Subject(Kind.CLUSTER, "cluster");

    /** What it is. */
    public enum Kind {
        CLUSTER,
        NODE,
        GUEST
    }

    public static Subject node(String name) {
        return new Subject(Kind.NODE, name);
    }

    public static Subject guest(String name) {
        return new Subject(Kind.GUEST, name);
    }

    /** As in a sentence: {@code node a}. Stored in decisions: never reword it. */
    @Override
    public String toString() {
        return kind == Kind.CLUSTER ? "the cluster" : kind.name().toLowerCase(Locale.ROOT) + " " + name;
    }
}
