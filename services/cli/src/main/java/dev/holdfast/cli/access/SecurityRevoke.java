package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Force;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.Revocation;
import dev.holdfast.operations.security.ShutOut;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Refuses a certificate or a machine. */
@Command(
        name = "revoke",
        description = {
            "Revoke a certificate, or all certificates of a node's host.",
            "This is permanent and closes their open connections. A revoked host can return only as a new one, with 'node replace'.",
        },
        footer = {
            "  ./holdfast security revoke dashboard.pem",
            "  ./holdfast security revoke --node b   the host of b was stolen",
        })
final class SecurityRevoke extends AccessVerb {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Parameters(
            paramLabel = "FILE|SERIAL",
            arity = "0..1",
            description = "The certificate, or its serial number as 'security list' shows it.")
    private String certificate;

    @Option(names = "--node", paramLabel = "NODE", description = "Revoke every certificate of this node's host.")
    private String node;

    @Mixin
    private Force force;

    @Override
    void change(AccessLog log) {
        if ((certificate == null) == (node == null)) {
            throw Failure.badInput("give either a certificate (FILE or SERIAL) or --node NODE");
        }
        if (node != null) {
            ShutOut shutOut = new ShutOut(log);
            shutOut.requireDispensable(node);
            costs().require(log.access(), force.applyTo(Plan.shutOut(node)), "--force", PATIENCE);
            shutOut.machineOf(node);
            screen().result("The host of " + node + " is shut out. Next, with a new host: ./holdfast node replace " + node,
                    Fields.of("node", node).and("shutOut", true));
            return;
        }
        Revocation.Result revoked = new Revocation(log, certificate).run();
        screen().result(
                "Certificate " + revoked.serial() + " is revoked.",
                Fields.of("serial", revoked.serial()).and("notYetOn", revoked.notYetOn()));
    }
}
