package dev.holdfast.lab.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.lab.evidence.DoubleRunChecker;
import dev.holdfast.lab.evidence.DoubleRunReport;
import dev.holdfast.lab.load.LoadSettings;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A kind of guest that a rehearsal can run: all that differs from one kind to another. */
public interface DemoGuest {

    /** All of them; the first is the one of a plain {@code demo}. */
    List<DemoGuest> ALL = List.of(new ShopDatabase(), new PostgresGuest(),
            new MachineGuest(MachineInside.ROWS), new MachineGuest(MachineInside.POSTGRES));

    /** The one of that kind; empty if there is none. */
    static Optional<DemoGuest> ofKind(String kind) {
        return ALL.stream().filter(guest -> guest.kind().equals(kind)).findFirst();
    }

    /**
     * The one of that kind, which can run here.
     *
     * @throws Failure naming the kinds there are, or what is missing on this machine
     */
    static DemoGuest installed(String kind) {
        DemoGuest found = ofKind(kind).orElseThrow(() -> Failure.badInput("--guest '" + kind + "': must be "
                + ALL.stream().map(DemoGuest::kind).collect(Collectors.joining(" or "))));
        found.missing().ifPresent(missing -> {
            throw Failure.badInput(missing);
        });
        return found;
    }

    /** What {@code --guest} calls it. */
    String kind();

    /** The same guest with a mirror. */
    default DemoGuest synchronous() {
        throw Failure.badInput("--synchronous needs --guest vm or --guest vm-postgres");
    }

    /** The same guest under another name. */
    default DemoGuest named(String name) {
        throw new UnsupportedOperationException("only a virtual machine can have another name");
    }

    /** Its name in the cluster. */
    String name();

    int port();

    /** What this machine lacks to run it: one line that says what to install. Empty if nothing is missing. */
    Optional<String> missing();

    /** Brings to the nodes what it starts from, before it is added. */
    default void prepare(LocalCluster cluster) {}

    /**
     * Watches whether it runs twice, if it does not say that itself.
     *
     * @param evidence as in {@link #spec}
     * @return ends that
     */
    default Runnable witness(Path evidence) {
        return () -> { };
    }

    /**
     * The specification.
     *
     * @param evidence folder outside all node folders in which the guest says when it runs
     * @param interval from snapshot to snapshot
     */
    GuestSpec spec(String address, Path evidence, Duration interval);

    /** How it is loaded; the URL decides how the load client speaks to it, see {@link LoadConnection#to}. */
    LoadSettings load(String address, String run);

    /** What a failover may take beyond the proven silence: detection, promotion, start, first answer. */
    default Duration beyondSilence() {
        return Duration.ofSeconds(8);
    }

    /** Whether the guest ran twice at once. */
    default DoubleRunReport evidence(Path folder) throws IOException {
        return DoubleRunChecker.check(folder);
    }

    /**
     * Numbers of the intact rows of a run in a volume that was set aside, which stays as it is.
     *
     * @throws IOException if it cannot be opened
     */
    BitSet keptRows(Path aside, String run) throws IOException;
}
