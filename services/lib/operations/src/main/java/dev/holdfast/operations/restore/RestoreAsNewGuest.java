package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.UserAssignment;
import dev.holdfast.operations.imports.CloudInitOfCopy;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Restores a backup as a new, stopped guest beside its original. */
public final class RestoreAsNewGuest {

    private final RestoreSite site;
    private final String name;
    private final String address;
    private final List<String> assignments;

    /** The address may be null; the assignments are as for {@code guest set}. */
    public RestoreAsNewGuest(RestoreSite site, String name, String address, List<String> assignments) {
        this.site = site;
        this.name = name;
        this.address = address;
        this.assignments = assignments;
    }

    /** Nothing is changed for a check. The guest is added only when its data is whole. */
    public RestoreResult run(Chosen backup, boolean check) throws BackupException, IOException, InterruptedException {
        ClusterState state = site.cluster().state();
        String node = site.node().name();
        GuestState there = state.guests().get(name);
        if (there != null) {
            requireThisCopy(there, backup);
            return added(backup, there.spec(), List.of());
        }
        AdaptedSpec copy = site.fit(
                new CopySpec(
                                UserAssignment.in(state)
                                        .copied(backup.contents().spec()),
                                site.config().reach(),
                                state.guests().values())
                        .named(name, address),
                assignments);
        site.requireFree(name, name, state);
        List<String> notes = new ArrayList<>(site.withWhatIsLeft(name, copy.notes()));
        if (check) {
            return new RestoreResult(
                    RestoreResult.Result.PLANNED,
                    backup,
                    name,
                    node,
                    "%s would be added on %s, stopped, at %s. Nothing was changed."
                            .formatted(name, node, place(copy.spec())),
                    notes);
        }
        try (Staging staging = new Staging(site.node(), name)) {
            if (CloudInitOfCopy.isNeeded(copy.spec())) {
                // An earlier attempt may have had another address.
                staging.fetchAnew();
            }
            staging.stage(RestoreNote.Purpose.COPY, backup, null, folder -> {
                site.fetcher().fetch(backup, folder);
                if (CloudInitOfCopy.isNeeded(copy.spec())) {
                    notes.add(CloudInitOfCopy.renew(folder, copy.spec()));
                }
            });
            if (site.cluster().guest(name).isPresent()) {
                throw exists();
            }
            site.cluster().add(AdaptedSpec.tied(copy.spec(), List.of(node), List.of()));
        }
        return added(backup, copy.spec(), notes);
    }

    /** The answer to the last step may have been lost. */
    private void requireThisCopy(GuestState there, Chosen backup) throws IOException {
        boolean isThisCopy = there.lastWriter() == null
                && Staging.note(site.node(), name)
                        .filter(note -> note.purpose() == RestoreNote.Purpose.COPY
                                && note.whole()
                                && note.backup().equals(backup.choice().id()))
                        .isPresent();
        if (!isThisCopy) {
            throw exists();
        }
    }

    private Failure exists() {
        return Failure.failed("guest " + name + " already exists. Give --as another name");
    }

    private RestoreResult added(Chosen backup, GuestSpec spec, List<String> notes) {
        String node = site.node().name();
        String text = """
                %1$s is added from %2$s. It is stopped on %3$s, will listen at %4$s, and is not backed up.
                Start it with: ./holdfast guest start %1$s
                After it has run, allow other nodes with: ./holdfast guest set %1$s nodes.allowed=""";
        return new RestoreResult(
                RestoreResult.Result.ADDED,
                backup,
                name,
                node,
                text.formatted(name, backup.named(), node, place(spec)),
                notes);
    }

    private static String place(GuestSpec spec) {
        return spec.address() == null ? "port " + spec.port() + " of its node" : spec.address() + ":" + spec.port();
    }
}
