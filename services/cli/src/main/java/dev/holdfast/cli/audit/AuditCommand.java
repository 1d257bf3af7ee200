package dev.holdfast.cli.audit;

import dev.holdfast.audit.check.AuditResult;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.operations.audit.JournalAudit;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Whether the journal is what was written. */
@Command(
        name = "audit",
        description = {
            "Check that the journal is unchanged and that no guest ever ran twice at once.",
            "It checks that:",
            "- each entry has the right hash, chained to the entry before it;",
            "- entries, decisions and heartbeat offsets have no gaps;",
            "- each checkpoint matches its hash;",
            "- no decision started a guest while another copy might still have been running;",
            "- accepted node records have a valid signature and records refused as forged do not, by the "
                    + "keys in the journal.",
            "Anyone who can write the journal can also rewrite all its hashes. To detect that, sign the "
                    + "journal with 'audit sign', keep the signatures elsewhere, and check them with --signatures and "
                    + "--key.",
        },
        subcommands = AuditSign.class,
        footer = {
            "  ./holdfast audit",
            "  ./holdfast audit --signatures signatures.txt --key key.pub.pem",
            "  ./holdfast audit --file incident.journal",
        })
public final class AuditCommand extends JournalVerb implements TopCommand {

    @Option(
            names = "--signatures",
            paramLabel = "FILE",
            description = "Also check against the signatures in this file, made by 'audit sign'.")
    private Path signatures;

    @Option(names = "--key", paramLabel = "PEM", description = "Public key of the signatures (Ed25519, PEM).")
    private Path key;

    @Option(
            names = "--node-signatures-from",
            paramLabel = "WHEN",
            description = "Verify node signatures only from this time, or from this long ago (24h). "
                    + "They take most of the run time. Default: all")
    private String nodesFrom;

    @Override
    public Integer call() {
        if (signatures == null != (key == null)) {
            throw Failure.badInput("give both --signatures and --key: signatures cannot be checked without the key");
        }
        Instant from = nodesFrom == null ? Instant.MIN : Since.parse("--node-signatures-from", nodesFrom, Instant.now());
        try (JournalSource source = journal.open(this)) {
            if (source.hasOwnChain()) {
                screen().progress("note: this file is masked and has its own hashes. To compare with receipts or with the "
                        + "signatures of 'audit sign', use 'export --with-passwords'");
            }
            AuditResult result = new JournalAudit(source, progress()).check(signatures, key, from);
            result.notes().forEach(note -> screen().progress("note: " + note));
            show(result);
            return result.isOk() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private void show(AuditResult result) {
        String range = result.from() == 0 ? "none could be checked" : "checked from entry " + result.from() + " to " + result.to();
        String missing = result.missing() == 0
                ? ""
                : "BEGINS TOO LATE: entries 1 to " + result.missing() + " are gone, and not all were deleted by the cluster; "
                        + "the rest is ";
        screen().result(
                result.isOk()
                        ? missing + "sound: " + result.entries() + " entries, " + range + ", " + result.checkpoints()
                                + " checkpoints, " + result.signatures() + " signatures confirmed, " + result.signedByNodes()
                                + " records signed by their nodes, " + result.refusedRightly() + " rightly refused"
                        : "NOT SOUND: " + result.reason(),
                Fields.of("ok", result.isOk())
                        .and("entries", result.entries())
                        .and("from", result.from())
                        .and("to", result.to())
                        .and("checkpoints", result.checkpoints())
                        .and("signatures", result.signatures())
                        .and("signedByNodes", result.signedByNodes())
                        .and("refusedRightly", result.refusedRightly())
                        .and("firstBad", result.isOk() ? null : result.firstBad())
                        .and("reason", result.reason())
                        .and("missing", result.missing())
                        .and("notes", result.notes()));
    }
}
