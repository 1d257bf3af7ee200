package dev.holdfast.lab.load;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * One connection of the load client. It never waits longer than its limit, and opens again by itself: each call either
 * returns what the guest answered, or throws, and then the next call begins anew.
 */
interface LoadConnection extends AutoCloseable {

    /**
     * One that speaks as the URL of the settings says.
     *
     * @param name of its threads
     */
    static LoadConnection to(LoadSettings settings, String name) {
        return settings.url().startsWith("http:")
                ? new HttpLoadConnection(settings, name)
                : new SqlLoadConnection(settings, name);
    }

    /** Returns when the guest has acknowledged the row: then it is on its disk. */
    void insert(LoadRow row) throws TimeoutException, ExecutionException, InterruptedException;

    /** The row, if the guest has it. */
    Optional<LoadRow> read(int id) throws TimeoutException, ExecutionException, InterruptedException;

    /** Gives every row of the run to the consumer. */
    void readAll(Duration limit, Consumer<LoadRow> consumer)
            throws TimeoutException, ExecutionException, InterruptedException;

    /** Gives up the connection; what the guest still does with it is its own business. */
    @Override
    void close();
}
