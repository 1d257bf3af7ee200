package dev.holdfast.node;

/** A service that is one daemon thread. Closing interrupts the thread, and does not wait for it. */
public abstract class ThreadService implements NodeService {

    private final String name;
    private Thread thread;

    protected ThreadService(String name) {
        this.name = name;
    }

    /** The work of the thread. */
    protected abstract void run() throws InterruptedException;

    @Override
    public String name() {
        return name;
    }

    @Override
    public void start() {
        thread = Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                run();
            } catch (InterruptedException closed) {
                // The thread ends here.
            }
        });
    }

    @Override
    public void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
