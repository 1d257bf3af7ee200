package dev.holdfast.e2e;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A PostgreSQL as it is installed, under load, on the node that holds every special role at once, whose plug is pulled: each row
 * acknowledged before the newest copy is there. ZfsPullIT does so on ZFS.
 */
@Tag("release")
class PostgresIT {

    @Test
    void thePostgresqlOfThisMachineComesBackElsewhereWithAllThatWasCopied() throws Exception {
        DemoRun.passing("postgres", "--guest", "postgres", "--interval", "3s", "--pull", "worst", "--how", "kill");
    }
}
