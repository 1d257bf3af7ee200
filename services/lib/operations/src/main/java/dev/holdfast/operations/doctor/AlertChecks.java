package dev.holdfast.operations.doctor;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.alerts.UnusableReceivers;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.Attention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Whether an alert would reach a person, by the last message and by the files of the nodes on this machine. */
final class AlertChecks {

    private static final String NAME = "alerts";

    private AlertChecks() {}

    static List<Check> of(Attention alerts, Map<String, ReceiversFile> here) {
        if (!alerts.alertsOn()) {
            return List.of(Check.note(
                    NAME,
                    Check.CLUSTER,
                    "alerts are off",
                    "run './holdfast alerts set FILE', or nobody is told when the cluster needs a person"));
        }
        List<Check> checks = new ArrayList<>(List.of(lastMessage(alerts.lastResult())));
        if (alerts.silence() != null) {
            checks.add(Check.note(
                    NAME,
                    Check.CLUSTER,
                    "silenced until about " + alerts.silence().endsAbout().truncatedTo(ChronoUnit.SECONDS),
                    "when the work is done, run './holdfast alerts resume'"));
        }
        here.forEach((node, file) -> checks.add(file(node, file)));
        return checks;
    }

    private static Check lastMessage(AlertResult last) {
        if (last == null) {
            return Check.note(NAME, Check.CLUSTER, "no message was sent yet", "run './holdfast alerts test'");
        }
        return Check.of(
                last.reachedAll() ? Verdict.OK : Verdict.WARN,
                NAME,
                Check.CLUSTER,
                "last message, by node " + last.node() + ": " + last.detail(),
                "all receivers take it",
                "fix that, then run './holdfast alerts test'");
    }

    private static Check file(String node, ReceiversFile file) {
        try {
            String receivers = String.join(", ", file.check());
            boolean isPrivate = PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path()))
                    .endsWith("------");
            return isPrivate
                    ? Check.ok(NAME, node, "receivers: " + receivers, "")
                    : Check.warn(
                            NAME,
                            node,
                            "other users may read " + file.path(),
                            "mode 600",
                            "run 'chmod 600 " + file.path() + "'");
        } catch (UnusableReceivers | IOException unusable) {
            return Check.warn(
                    NAME, node, unusable.getMessage(), "a valid file", "run './holdfast alerts set FILE' on this host");
        }
    }
}
