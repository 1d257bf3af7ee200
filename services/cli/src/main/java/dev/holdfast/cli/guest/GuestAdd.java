package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.decide.placement.GuestLinks;
import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.FailoverWarning;
import dev.holdfast.operations.guest.GuestAddresses;
import dev.holdfast.operations.guest.LeftData;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.operations.guest.VolumeLimits;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Declares a guest from a file. */
@Command(
        name = "add",
        description = {
            "Add a guest from a YAML file.",
            "The guest starts unless the file says otherwise. If a guest of that name was removed earlier, the new guest continues with "
                    + "its newest data. Use --fresh to start with an empty volume.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast guest add infra/examples/guest.yaml --check    only check the file",
            "  ./holdfast guest add infra/examples/guest.yaml --why 'ticket 4711'",
        })
final class GuestAdd extends Verb {

    @Parameters(paramLabel = "FILE", description = "The guest's specification. The example file below explains the fields.")
    private Path file;

    @Option(names = "--check", description = "Only check the file; no cluster is needed.")
    private boolean check;

    @Option(names = "--replace", description = "If the guest already exists, replace its specification with this file.")
    private boolean replace;

    @Option(names = "--fresh", description = {
            "Start with an empty volume, even if a removed guest of that name left data. New replicas replace the old ones."})
    private boolean fresh;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        GuestSpec spec = SpecText.accepted(GuestSpecFile.read(file, replace && !check ? this::commandUntilNow : name -> List.of()));
        if (check) {
            screen().result(file + ": valid, guest " + spec.name() + ".",
                    Fields.of("file", file.toString()).and("guest", spec.name()).and("valid", true));
            return ExitCode.OK;
        }
        try (ClusterAccess access = access()) {
            ClusterState state = state(access);
            Map<String, GuestState> guests = state.guests();
            if (guests.containsKey(spec.name()) && !replace) {
                throw Failure.failed("guest " + spec.name() + " already exists. Change it with 'guest set', or add --replace to use this "
                        + "file");
            }
            if (!guests.containsKey(spec.name())) {
                requireRoom(guests.size());
            }
            GuestSpec addressed = new GuestAddresses(config().reach(), guests.values())
                    .addressed(SpecText.unmasked(spec, guests.get(spec.name())));
            warnOfNetwork(addressed, access);
            GuestState known = guests.get(spec.name());
            if (known != null) {
                return new SpecChange(known, addressed, config(), data(), screen()).declare(access, change);
            }
            boolean isImported = isImported(addressed);
            if (isImported) {
                FirstStart.requireFound(state, spec.name(), spec.storageName());
            }
            boolean isOther = spec.storedAs() != null && !StorageNames.of(state, spec.name()).equals(Optional.of(spec.storedAs()));
            Optional<EarlierData> left =
                    fresh || isImported || isOther ? Optional.empty() : LeftData.of(spec.name(), state, access, this::journal);
            sayLimits(addressed, left.map(EarlierData::node).or(() -> addressed.nodes().allowed().stream().findFirst()).orElse(null));
            Operator.Answer answer = FailoverWarning.around(
                    access, screen(), addressed, () -> change.operator(access).declare(addressed, left.orElse(null)));
            return Change.show(screen(), left.filter(data -> answer.accepted()).map(data -> goingOn(answer, data)).orElse(answer));
        }
    }

    /** @param node where its data is, if it has any; null for any node of this host */
    private void sayLimits(GuestSpec spec, String node) {
        Optional<TargetNode> here = here(node);
        VolumeLimits limits = here.map(VolumeLimits::of).orElseGet(() -> new VolumeLimits(config().dataset().isEmpty(), false));
        long bytes = fresh || !limits.directories() ? 0 : here.map(found -> found.dataOf(spec.name())).orElse(0L);
        limits.warning(spec, bytes).map("warning: "::concat)
                .or(() -> limits.note(spec).filter(_ -> !screen().isJson()).map("note: "::concat))
                .ifPresent(screen()::progress);
    }

    private void warnOfNetwork(GuestSpec spec, ClusterAccess access) {
        if (spec.network() != null) {
            new StateReader(access).read().stream()
                    .flatMap(present -> present.state().nodes().values().stream())
                    .filter(node -> node.isLive() && spec.allows(node.name()))
                    .flatMap(node -> Optional.ofNullable(GuestLinks.refusal(spec, node)).or(() -> GuestLinks.doubt(spec, node)).stream())
                    .forEach(doubt -> screen().progress("warning: " + doubt + "; check 'address' and 'interface'"));
        }
    }

    private Optional<TargetNode> here(String node) {
        try {
            return Optional.of(TargetNode.find(data(), node));
        } catch (Failure notOfThisHost) {
            return Optional.empty();
        }
    }

    /** @throws Failure if there are as many guests as a cluster may have */
    static void requireRoom(int guests) {
        if (guests >= GuestLimit.MOST) {
            throw Failure.failed("the cluster has " + guests + " guests, and the limit is " + GuestLimit.MOST + ". "
                    + "Remove a guest or create another cluster. Nothing was written");
        }
    }

    /** Whether 'guest import' has brought data for it to the node that its file names: that is newer than what was left. */
    private boolean isImported(GuestSpec spec) {
        List<String> nodes = spec.nodes().allowed();
        try {
            return nodes.size() == 1
                    && TargetNode.find(data(), nodes.getFirst()).staged(spec.storageName()).stage() != StagedVolume.Stage.NOTHING;
        } catch (Failure | IOException notOfThisHost) {
            return false;
        }
    }

    private List<String> commandUntilNow(String guest) {
        try (ClusterAccess access = access()) {
            GuestState known = state(access).guests().get(guest);
            return known == null ? List.of() : known.spec().command();
        }
    }

    static ClusterState state(ClusterAccess access) {
        return new StateReader(access).read().map(PresentState::state).orElse(ClusterState.EMPTY);
    }

    private static Operator.Answer goingOn(Operator.Answer answer, EarlierData data) {
        return new Operator.Answer(answer.id(), answer.target(), true, answer.text()
                + "; it continues with the data of the removed guest of that name. The newest data is on "
                + data.newestOn().orElse(data.node()) + ". If you deleted that data on purpose, remove the guest and add it with --fresh");
    }
}
