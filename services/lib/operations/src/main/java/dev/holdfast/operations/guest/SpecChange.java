package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.qemu.command.Disks;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Changes the specification of a guest that is there. It refuses what could never take effect, and says when the rest does.
 *
 * @param known the guest as it is
 * @param changed its new specification
 */
record SpecChange(OperationContext context, GuestState known, GuestSpec changed) {

    private static final Duration LOOK = Duration.ofMillis(500);

    /** The specification to declare. */
    GuestSpec checked() {
        boolean isOnZfs = context.config().dataset().isPresent();
        requireStorage(known.spec(), changed, isOnZfs ? VolumeKind.ZFS : VolumeKind.DIRECTORY);
        resized().forEach(this::requireNotSmaller);
        requireDisksFit();
        return withSlots();
    }

    GuestDeclaration.Result declare() {
        GuestSpec spec = checked();
        // To declare a guest that is being removed takes the removal back.
        Operator.Answer answer = FailoverWarning.declare(
                context,
                spec,
                () -> known.removing()
                        ? context.operator().declare(spec)
                        : context.operator().change(known.specInForce(), spec));
        if (answer.accepted()) {
            new SpecChange(context, known, spec).undoIfDiskIsGone();
            sayDisks();
            warnOfAccount();
            resized().forEach(disk -> context.say(growth(disk, new StateReader(context.access()), context.patience())));
        }
        return new GuestDeclaration.Result(answer, NextStart.keys(known, spec));
    }

    /** The cluster forgets an unused disk when it orders its deletion, and orders none for a disk that is attached. */
    void undoIfDiskIsGone() {
        List<String> attached = disksOf(changed)
                .map(MachineDisk::file)
                .filter(known.unusedDisks()::containsKey)
                .toList();
        if (!attached.isEmpty()
                && !KnownGuest.named(context.access(), known.name())
                        .disks()
                        .keySet()
                        .containsAll(attached)) {
            context.operator().change(changed, known.specInForce());
            throw Failure.failed("somebody has deleted that disk meanwhile. Nothing was changed");
        }
    }

    private GuestSpec withSlots() {
        GuestSpec kept = CardSlots.kept(known.spec(), changed);
        if (kept.equals(changed) || context.operator().canDeclare(kept)) {
            return kept;
        }
        context.say(
                "warning: a network card moves to another slot, and gets that slot's MAC address unless it has 'mac'. "
                        + "Cards keep their slots after './holdfast schemas register'");
        return changed;
    }

    private void sayDisks() {
        List<String> files = disksOf(changed).map(MachineDisk::file).toList();
        known.unusedDisks().keySet().stream()
                .filter(files::contains)
                .forEach(file -> context.say(
                        "warning: " + file + " is not empty. It has the data that it had when it was taken out"));
        disksOf(known.spec())
                .map(MachineDisk::file)
                .filter(file -> !files.contains(file) && known.disks().containsKey(file))
                .forEach(file -> context.say(
                        "note: %s stays in the volume as an unused disk. See 'guest delete-disk'".formatted(file)));
    }

    private static Stream<MachineDisk> disksOf(GuestSpec spec) {
        return Stream.ofNullable(spec.machine())
                .flatMap(machine -> machine.disks().stream())
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK);
    }

    /** Only a command on the guest's own host can ask its file system. */
    void requireDisksFit() {
        Optional<Path> sample = disksOf(known.spec()).findFirst().flatMap(this::fileHere);
        for (MachineDisk disk :
                disksOf(changed).filter(each -> each.sizeBytes() != null).toList()) {
            boolean isNewSize = before(disk)
                    .filter(old -> disk.sizeBytes().equals(old.sizeBytes()))
                    .isEmpty();
            if (isNewSize && sample.isPresent() && !Disks.canHave(sample.get(), disk.sizeBytes())) {
                throw Failure.failed(
                        "size %s is more than the file system of %s allows for one file. Give a smaller size, or add a disk"
                                .formatted(
                                        ByteSizeText.of(disk.sizeBytes()),
                                        sample.get().getParent()));
            }
        }
    }

    static void requireStorage(GuestSpec before, GuestSpec changed, VolumeKind kept) {
        if (changed.volume() != before.volume() && !changed.volume().isMetBy(kept)) {
            throw Failure.failed(
                    "volume is %s, but this cluster keeps volumes as %s, and the guest would not start again"
                            .formatted(lower(changed.volume()), lower(kept)));
        }
    }

    private static String lower(VolumeKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /** The disks that it had before, and that get another size. */
    private List<MachineDisk> resized() {
        return changed.machine() == null
                ? List.of()
                : changed.machine().disks().stream()
                        .filter(disk -> disk.sizeBytes() != null)
                        .filter(disk -> before(disk)
                                .filter(old -> !disk.sizeBytes().equals(old.sizeBytes()))
                                .isPresent())
                        .toList();
    }

    private Optional<MachineDisk> before(MachineDisk disk) {
        return Stream.ofNullable(known.spec().machine())
                .flatMap(machine -> machine.disks().stream())
                .filter(old -> old.file().equals(disk.file()))
                .findFirst();
    }

    /** The cluster refuses it if a node has measured the disk. Until then its file, or the size that it was made with, counts. */
    private void requireNotSmaller(MachineDisk disk) {
        if (known.disks().containsKey(disk.file())) {
            return;
        }
        Optional<Long> has = sizeHere(disk)
                .or(() -> before(disk).map(MachineDisk::sizeBytes).filter(_ -> known.lastWriter() != null));
        if (has.isPresent() && disk.sizeBytes() < has.get()) {
            throw Failure.failed("size %s is less than the %s that disk %s has; a disk can only grow"
                    .formatted(ByteSizeText.of(disk.sizeBytes()), ByteSizeText.of(has.get()), disk.file()));
        }
    }

    private Optional<Long> sizeHere(MachineDisk disk) {
        return fileHere(disk).map(file -> file.toFile().length());
    }

    private Optional<Path> fileHere(MachineDisk disk) {
        String name = known.spec().storageName();
        try {
            boolean hasRun = known.lastWriter() != null;
            TargetNode node = TargetNode.find(
                    context.data(),
                    hasRun
                            ? known.lastWriter().node()
                            : known.spec().nodes().allowed().stream()
                                    .findFirst()
                                    .orElse(null));
            Path folder = hasRun
                    ? node.live(name)
                    : StagedVolume.place(node.volumes()).resolve(name);
            return Optional.of(folder.resolve(disk.file())).filter(Files::isRegularFile);
        } catch (Failure notOnThisHost) {
            return Optional.empty();
        }
    }

    private String growth(MachineDisk disk, StateReader reader, Duration patience) {
        String size = ByteSizeText.of(disk.sizeBytes());
        if (!(known.phase() instanceof GuestPhase.Running running)
                || !known.disks().containsKey(disk.file())) {
            return "note: %s grows to %s at the next start, at the latest".formatted(disk.file(), size);
        }
        boolean hasGrown = Waiting.until(
                () -> reader.read()
                        .map(present -> present.state().guests().get(known.name()))
                        .filter(guest -> guest.disks().getOrDefault(disk.file(), 0L) >= disk.sizeBytes())
                        .isPresent(),
                patience,
                LOOK);
        return hasGrown
                ? "%s has %s now. Grow its partition and file system inside the machine.".formatted(disk.file(), size)
                : "warning: %s has not grown to %s yet. Node %s keeps trying; its log says why"
                        .formatted(disk.file(), size, running.runner().node());
    }

    /** The disks of a machine are given to its account at each start. */
    private void warnOfAccount() {
        if (known.lastWriter() != null
                && changed.machine() == null
                && changed.runAs() != null
                && !changed.runAs().equals(known.spec().runAs())) {
            context.say(
                    "warning: the guest's files keep their owner. Stop the guest, and on node %s run: chown -R %s%s volumes/%s/live"
                            .formatted(
                                    known.lastWriter().node(),
                                    changed.runAs().user(),
                                    changed.runAs().group() == null
                                            ? ""
                                            : ":" + changed.runAs().group(),
                                    known.spec().storageName()));
        }
    }
}
