package dev.holdfast.cli.audit;

import dev.holdfast.audit.check.Signature;
import dev.holdfast.operations.audit.JournalAudit;
import dev.holdfast.operations.audit.Keys;
import dev.holdfast.operations.audit.SignatureFile;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import java.security.PrivateKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** An operator's word on where the journal stands. */
@Command(
        name = "sign",
        description = {
            "Check the journal, sign its last entry and add the signature to a file.",
            "Keep that file outside the cluster. 'audit --signatures' then detects any later change to the "
                    + "signed entries. Sign as often as you like, for example hourly from cron on a host that is "
                    + "not a node.",
            "Create a key with: openssl genpkey -algorithm ed25519 -out key.pem",
            "Create its public key with: openssl pkey -in key.pem -pubout -out key.pub.pem",
        },
        footer = {
            "  ./holdfast audit sign --key key.pem --out signatures.txt",
        })
final class AuditSign extends JournalVerb {

    @Option(names = "--key", required = true, paramLabel = "PEM", description = "Private key (Ed25519, PEM).")
    private Path key;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "Add the signature to this file.")
    private Path out;

    @Override
    public Integer call() {
        PrivateKey by = Keys.privateKey(key);
        try (JournalSource source = journal.open(this)) {
            Signature signature = new JournalAudit(source, progress()).sign(by);
            SignatureFile.append(out, signature);
            return done(
                    "signed entry " + signature.entry() + " of " + signature.cluster() + ", into " + out,
                    Fields.of("cluster", signature.cluster())
                            .and("entry", signature.entry())
                            .and("hash", signature.hash())
                            .and("file", out.toString()));
        }
    }
}
