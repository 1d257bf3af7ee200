package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.operations.security.ReaderGroups;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.read.ClusterAccess;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists and removes the consumer groups of readers. */
@Command(
        name = "groups",
        description = {
            "List the Kafka consumer groups of readers, or remove some.",
            "People and the auditor may have 64 groups together. A group keeps its offsets until you remove it. "
                    + "Its client then starts again where its own settings say.",
        },
        footer = {"  ./holdfast security groups", "  ./holdfast security groups --remove auditor-old"})
@NullMarked
final class SecurityGroups extends Verb {
    private static final Listing<ReaderGroups.Group> LISTING = new Listing<ReaderGroups.Group>(
                    group -> Fields.of("group", group.name()).and("inUse", group.isInUse()))
            .column("GROUP", ReaderGroups.Group::name)
            .column("IN USE", group -> group.isInUse() ? "yes" : "no");

    @Option(
            names = "--remove",
            paramLabel = "GROUP",
            description = "Remove this group and its offsets. You can give it several times.")
    private List<String> remove = new ArrayList<>();

    @Override
    public Integer call() {
        ClusterCertificates.requireSecure(config(), data());
        try (ClusterAccess access = administratorAccess()) {
            ReaderGroups groups = new ReaderGroups(access);
            if (!remove.isEmpty()) {
                groups.remove(remove);
                screen().progress("Removed " + String.join(", ", remove) + ".");
            }
            screen().list(LISTING, groups.list());
        }
        return ExitCode.OK;
    }
}
