package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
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
        footer = {
            "  ./holdfast guest add infra/examples/guest.yaml --check    only check the file",
            "  ./holdfast guest add infra/examples/guest.yaml --why 'ticket 4711'",
        })
final class GuestAdd extends ChangingVerb {

    @Parameters(paramLabel = "FILE", description = "The guest's specification. The example file below explains the fields.")
    private Path file;

    @Option(names = "--check", description = "Only check the file; no cluster is needed.")
    private boolean check;

    @Option(names = "--replace", description = "If the guest already exists, replace its specification with this file.")
    private boolean replace;

    @Option(names = "--fresh", description = {
            "Start with an empty volume, even if a removed guest of that name left data. New replicas replace the old ones."})
    private boolean fresh;

    @Override
    public Integer call() {
        GuestSpec spec = SpecText.accepted(GuestSpecFile.read(file, replace && !check ? this::commandUntilNow : name -> List.of()));
        if (check) {
            return done(file + ": valid, guest " + spec.name() + ".",
                    Fields.of("file", file.toString()).and("guest", spec.name()).and("valid", true));
        }
        return operate(change, context -> {
            GuestDeclaration.Result result = new GuestDeclaration(context).add(spec, replace, fresh);
            return Change.show(screen(), result.answer(), result.atNextStart());
        });
    }

    private List<String> commandUntilNow(String guest) {
        try (ClusterAccess access = access()) {
            GuestState known = new StateReader(access).stateOrEmpty().guests().get(guest);
            return known == null ? List.of() : known.spec().command();
        }
    }
}
