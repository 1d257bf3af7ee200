package dev.holdfast.operations.drill;

/** What is still done if the process is told to end, by Ctrl-C or SIGTERM, before this is closed. */
public final class IfStopped implements AutoCloseable {

    private final Thread ending;

    public IfStopped(Runnable last) {
        this.ending = new Thread(last, "stopped");
        Runtime.getRuntime().addShutdownHook(ending);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(ending);
        } catch (IllegalStateException isEnding) {
            // It is being done.
        }
    }
}
