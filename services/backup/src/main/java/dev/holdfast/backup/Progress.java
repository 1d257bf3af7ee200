package dev.holdfast.backup;

/** Hears how far long work is. It may be called often, from any thread, and must not block. */
@FunctionalInterface
public interface Progress {

    Progress NONE = (step, done, total) -> {};

    /**
     * Tells of one moment.
     *
     * @param step for people, as {@code restoring}
     * @param done bytes
     * @param total bytes; 0 if it is not known
     */
    void at(String step, long done, long total);
}
