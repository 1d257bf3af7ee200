package dev.holdfast.console.history;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.backup.ProofReport;
import dev.holdfast.view.backup.ProofsPage;
import dev.holdfast.view.read.ClusterAccess;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.ZoneOffset;
import java.util.function.Supplier;

/** {@code /proofs}: every proof of a year, the page that {@code backup proofs --html} writes. */
@Controller(produces = MediaType.ALL)
@Requires(bean = ProofController.Ledgers.class)
@ExecuteOn(TaskExecutors.BLOCKING)
public final class ProofController {

    private final String cluster;
    private final Ledgers ledgers;
    private final Readings readings;

    /** Where backups and their proofs are read. */
    public interface Ledgers {

        BackupLedger read(BackupLedger.Filter filter);

        /** Reads the log in turn with the other readings of the past. */
        static Ledgers of(Supplier<ClusterAccess> access, JournalPast past) {
            return filter -> past.inTurn(() -> {
                try (ClusterAccess opened = access.get()) {
                    return BackupLedger.read(opened, filter);
                }
            });
        }
    }

    ProofController(ClusterConfig cluster, Ledgers ledgers, Readings readings) {
        this.cluster = cluster.name();
        this.ledgers = ledgers;
        this.readings = readings;
    }

    @Get("/proofs")
    HttpResponse<String> proofs(@RequestAttribute Request request) {
        Reading reading = readings.now();
        if (reading.overview() == null) {
            throw Failure.noAnswer(reading.problem());
        }
        String year = request.parameter("year")
                .orElse("" + reading.at().atZone(ZoneOffset.UTC).getYear())
                .strip();
        BackupLedger ledger =
                ledgers.read(ProofReport.year(year, request.parameter("guest").orElse(null), reading.at()));
        ProofReport report =
                ProofReport.of(cluster, ledger, reading.overview().state(), reading.secrets(), reading.at());
        return HistoryController.document(request, "proofs-" + year, ProofsPage.of(report), ProofsPage.style());
    }
}
