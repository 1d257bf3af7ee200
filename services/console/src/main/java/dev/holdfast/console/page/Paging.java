package dev.holdfast.console.page;

import java.util.List;
import java.util.stream.Stream;

/**
 * One page of a list.
 *
 * @param page counted from 1; the last one if a later one was asked for
 */
public record Paging(int total, int size, int page) {

    public Paging {
        page = Math.min(page, Math.max(1, Math.ceilDiv(total, size)));
    }

    public int first() {
        return (page - 1) * size + 1;
    }

    public int last() {
        return Math.min(total, page * size);
    }

    <T> Stream<T> of(List<T> all) {
        return all.subList(first() - 1, last()).stream();
    }
}
