package dev.holdfast.operations.imports;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.operations.guest.VolumeLimits;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes a guest of a machine, or of the data folder of a database. What was cut can be done again. */
public final class ImportAsGuest {

    private final Path source;
    private final ProgressListener progress;
    private final Importer importer;
    private final Draft draft;

    /**
     * Reads the source, and writes nothing.
     *
     * @throws Failure if it cannot be imported as it is
     */
    public ImportAsGuest(Path source, Wishes wishes, ProgressListener progress) {
        this.source = source;
        this.progress = progress;
        this.importer = new Importer(source, wishes, progress);
        this.draft = importer.look();
        accepted(guestFile(List.of()));
    }

    /** For a new machine, whose source is its disc or its cloud image. */
    public ImportAsGuest(Path source, NewMachine machine, Draft draft, ProgressListener progress) {
        this.source = source;
        this.progress = progress;
        this.importer = new Importer(source, machine.wishes(), progress);
        this.draft = draft;
        accepted(guestFile(List.of()));
    }

    public Draft draft() {
        return draft;
    }

    /** The text of the guest's file, for these nodes; for all if there are none. */
    public String guestFile(List<String> nodes) {
        return GuestText.of(draft, source.toString(), nodes);
    }

    /** What the storage of that node cannot do well for the guest. */
    public List<String> warnings(TargetNode target) {
        return warnings(List.of(target.name()), VolumeLimits.of(target));
    }

    /** The same for a check, which needs no cluster: without one, those of a cluster as 'up' makes it. */
    public List<String> likelyWarnings(Path data, String node) {
        VolumeLimits limits;
        try {
            limits = VolumeLimits.of(TargetNode.find(data, node));
        } catch (Failure noNodeHere) {
            limits = new VolumeLimits(true, false);
        }
        return warnings(List.of(), limits);
    }

    private List<String> warnings(List<String> nodes, VolumeLimits limits) {
        return limits.warning(accepted(guestFile(nodes)), draft.bytes()).stream()
                .toList();
    }

    /**
     * Writes the guest's file, and brings the data to the node for the first start.
     *
     * @param anew delete what an earlier import of this guest brought
     */
    public void bring(TargetNode target, Path file, boolean anew) {
        requireNoData(draft.guest(), target);
        prepare(file, target);
        importer.bring(draft, target, anew);
    }

    /** As {@link #bring}; then adds the guest, and waits for its first start. Returns what holds now. */
    public String add(OperationContext context, TargetNode target, Path file, boolean anew) {
        FirstStart start = new FirstStart(context, target);
        boolean isDeclared = start.isDeclared(draft.guest());
        if (!isDeclared) {
            requireNoData(draft.guest(), target);
        } else if (stage(draft.guest(), target) == StagedVolume.Stage.NOTHING && !importer.hasBrought(draft, target)) {
            throw Failure.failed("guest %s already exists, and its data is not from %s. Choose another name with --name"
                    .formatted(draft.guest(), source));
        }
        prepare(file, target);
        GuestSpec spec = accepted(read(file));
        if (!isDeclared || stage(draft.guest(), target) != StagedVolume.Stage.NOTHING) {
            importer.bring(draft, target, anew);
        }
        String answer = start.run(spec);
        target.forgetElsewhere(context.data(), draft.guest());
        // Used again, the file must not tie the guest to one node.
        write(file, GuestText.moved(read(file), List.of()));
        return answer;
    }

    /** The same for a person who keeps no file of the guest. */
    public String add(OperationContext context, TargetNode target) {
        try {
            Path folder = Files.createTempDirectory("holdfast-import");
            try {
                return add(context, target, folder.resolve("guest.yaml"), false);
            } finally {
                FileTree.discard(folder);
            }
        } catch (IOException failed) {
            throw Failure.failed("cannot make a temporary folder: " + failed.getMessage(), failed);
        }
    }

    /** A file that is there may have been edited, and stays. */
    private void prepare(Path file, TargetNode target) {
        if (!Files.exists(file)) {
            write(file, guestFile(List.of(target.name())));
            return;
        }
        String found = accepted(read(file)).name();
        if (!found.equals(draft.guest())) {
            throw Failure.badInput(file + " describes guest " + found + ". Choose another file with --write");
        }
        progress.accept(file + " already exists and is kept. Delete it to get a new one.");
        write(file, GuestText.moved(read(file), List.of(target.name())));
    }

    private static GuestSpec accepted(String text) {
        return SpecText.accepted(GuestSpecFile.parse("the file of the guest", text));
    }

    private static StagedVolume.Stage stage(String guest, TargetNode target) {
        try {
            return target.staged(guest).stage();
        } catch (IOException unreadable) {
            throw Failure.failed(
                    "cannot read the imported data on node " + target.name() + ": " + unreadable.getMessage());
        }
    }

    /** A new guest does not start from what another one left. */
    private static void requireNoData(String guest, TargetNode target) {
        try {
            if (!StagedVolume.isEmpty(target.live(guest))) {
                throw Failure.badInput("node %s already has data of guest %s in %s. Choose another name with --name, or"
                                .formatted(target.name(), guest, target.live(guest))
                        + " move that folder away if you do not need it");
            }
        } catch (IOException unreadable) {
            throw Failure.failed(target.live(guest) + " cannot be read: " + unreadable.getMessage());
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw Failure.badInput(file + " cannot be read: " + unreadable.getMessage());
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw Failure.failed(
                    file + " cannot be written: " + failed.getMessage() + ". Choose another path with --write");
        }
    }
}
