package dev.holdfast.console.history;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Response;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.backup.ProofReport;
import dev.holdfast.view.backup.ProofsPage;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code /proofs}: every proof of a year, the page that {@code backup proofs --html} writes. */
public final class ProofRoutes {

    private static final String POLICY = HistoryRoutes.policyFor(ProofsPage.style());

    private final String cluster;
    private final Function<BackupLedger.Filter, BackupLedger> ledgers;
    private final Readings readings;

    public ProofRoutes(String cluster, Function<BackupLedger.Filter, BackupLedger> ledgers, Readings readings) {
        this.cluster = cluster;
        this.ledgers = ledgers;
        this.readings = readings;
    }

    /** Reads the log in turn with the other readings of the past. */
    public static ProofRoutes open(
            ClusterConfig config, Supplier<ClusterAccess> access, JournalPast past, Readings readings) {
        return new ProofRoutes(
                config.name(),
                filter -> past.inTurn(() -> {
                    try (ClusterAccess opened = access.get()) {
                        return BackupLedger.read(opened, filter);
                    }
                }),
                readings);
    }

    public List<Route> routes() {
        return List.of(Route.get("/proofs", this::proofs));
    }

    private Response proofs(Request request) {
        Reading reading = readings.now();
        if (reading.overview() == null) {
            throw Failure.noAnswer(reading.problem());
        }
        String year = request.parameter("year")
                .orElse("" + reading.at().atZone(ZoneOffset.UTC).getYear())
                .strip();
        BackupLedger ledger =
                ledgers.apply(ProofReport.year(year, request.parameter("guest").orElse(null), reading.at()));
        ProofReport report =
                ProofReport.of(cluster, ledger, reading.overview().state(), reading.secrets(), reading.at());
        String disposition = request.parameter("download").isPresent() ? "attachment" : "inline";
        return new Response.Content(
                200,
                "text/html; charset=utf-8",
                ProofsPage.of(report).getBytes(StandardCharsets.UTF_8),
                Map.of(
                        "Content-Security-Policy",
                        POLICY,
                        "Content-Disposition",
                        disposition + "; filename=\"proofs-" + year + ".html\""));
    }
}
