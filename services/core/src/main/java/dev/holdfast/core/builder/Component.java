package dev.holdfast.core.builder;

import java.io.Serializable;

/**
 * A component of a record, written as a reference to its accessor: {@code GuestSpec::port}. It is never stored. It is
 * serializable because only then does the JDK tell which method a reference names.
 *
 * @param <R> the record
 * @param <V> the component's type
 */
@FunctionalInterface
public interface Component<R, V> extends Serializable {

    /** Its value in that record. */
    V of(R record);
}
