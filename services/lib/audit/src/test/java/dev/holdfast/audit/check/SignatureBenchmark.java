package dev.holdfast.audit.check;

import com.sun.management.OperatingSystemMXBean;
import dev.holdfast.audit.Recorded;
import dev.holdfast.encoding.journal.CheckpointPlan;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** How long an audit takes that verifies what nodes signed, beside one that does not. To be run by hand. */
final class SignatureBenchmark {

    private static final int RUNS = 5;
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private SignatureBenchmark() {}

    /** @param args how often each of three nodes beats */
    public static void main(String[] args) {
        SignedJournal journal = new SignedJournal(CheckpointPlan.HOURLY);
        journal.beat(Integer.parseInt(args[0]));
        List<byte[]> values = journal.values();
        for (int run = 1; run <= RUNS; run++) {
            long begun = System.nanoTime();
            long begunCpu = PROCESS.getProcessCpuTime();
            AuditResult all = audit(values, NodeSignatures.since(Recorded.CODECS, Instant.MIN));
            long verified = System.nanoTime();
            long verifiedCpu = PROCESS.getProcessCpuTime();
            audit(values, NodeSignatures.unverified(Recorded.CODECS, "not measured"));
            System.out.printf(Locale.ROOT, "run %d: %,.0f signatures/s (%,.0f per core); without them %,.0f entries per core%n",
                    run, all.signedByNodes() * 1e9 / (verified - begun),
                    all.signedByNodes() * 1e9 / (verifiedCpu - begunCpu),
                    all.entries() * 1e9 / (PROCESS.getProcessCpuTime() - verifiedCpu));
        }
    }

    private static AuditResult audit(List<byte[]> values, NodeSignatures nodes) {
        AuditResult result = new Audit(Recorded.CODECS, Bounds.UNKNOWN, List.of(), nodes).run(values.iterator(), read -> { });
        if (!result.isOk()) {
            throw new IllegalStateException(result.reason());
        }
        return result;
    }
}
