package dev.holdfast.core.builder;

/**
 * A record that is made by its static {@code builder()}, which holds its defaults, and copied by these methods. No
 * other file calls its constructor.
 *
 * @param <R> the record itself
 */
public interface Buildable<R extends Record & Buildable<R>> {

    /** A copy with one component changed. For several that are only valid together, use {@link #toBuilder}. */
    default <V> R with(Component<R, V> component, V value) {
        return toBuilder().set(component, value).build();
    }

    /** A builder that holds all values of this record. */
    @SuppressWarnings("unchecked")
    default RecordBuilder<R> toBuilder() {
        return RecordBuilder.from((R) this);
    }
}
