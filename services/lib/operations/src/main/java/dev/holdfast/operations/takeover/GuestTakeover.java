package dev.holdfast.operations.takeover;

import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.takeover.LocalCopy;
import dev.holdfast.view.output.Fields;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of one guest at a takeover.
 *
 * @param before as the old cluster knew it
 * @param spec as it is declared in the new one
 * @param isDeclared false if its data is all elsewhere: with an empty volume it would look like itself
 * @param notes what a person has to know about it
 * @param obstacle why it could not start here; null if it can, or is not meant to
 */
public record GuestTakeover(
        GuestState before,
        GuestSpec spec,
        LocalCopy copy,
        boolean isDeclared,
        List<String> notes,
        @Nullable String obstacle) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    public static String time(Instant at) {
        return TIME.format(at);
    }

    public String name() {
        return spec.name();
    }

    public boolean starts() {
        return isDeclared() && spec.requestedState() == RequestedState.STARTED;
    }

    GuestTakeover with(LocalCopy promoted) {
        return new GuestTakeover(before, spec, promoted, isDeclared, notes, obstacle);
    }

    /** Which data it gets, with its time. It never says that nothing is lost: the old cluster may have run on unseen. */
    public String data(SavedState saved, String node) {
        return switch (copy) {
            case LocalCopy.LiveVolume _ ->
                before.lastWriter() == null || before.lastWriter().node().equals(node) || before.mayRunOn(node)
                        ? "own volume, as it was when the guest last ran here"
                        : "own volume of an earlier run; the guest ran on "
                                + before.lastWriter().node() + " since";
            case LocalCopy.Mirrored mirrored ->
                mirrored.mirror().epoch() == before.lastWriter().epoch()
                        ? "mirror, in sync at the last contact"
                        : "mirror of an earlier run, which ended after " + when(saved, mirrored.snapshot());
            case LocalCopy.Replica(Snapshot snapshot) -> "replica of " + when(saved, snapshot);
            case LocalCopy.Nothing _ ->
                isDeclared()
                        ? "no data, because it has never run"
                        : "NO COPY HERE, so it is left out. Restore it from a backup";
        };
    }

    private static String when(SavedState saved, Snapshot snapshot) {
        return saved.timeOf(snapshot).map(GuestTakeover::time).orElse("an unknown time (" + snapshot + ")");
    }

    public Fields fields(SavedState saved) {
        Optional<Instant> dataAt = switch (copy) {
            case LocalCopy.Replica(Snapshot snapshot) -> saved.timeOf(snapshot);
            case LocalCopy.Mirrored mirrored
            when mirrored.mirror().epoch() == before.lastWriter().epoch() -> Optional.of(saved.contact());
            case LocalCopy.Mirrored _, LocalCopy.LiveVolume _, LocalCopy.Nothing _ -> Optional.empty();
        };
        String kind = switch (copy) {
            case LocalCopy.LiveVolume _ -> "volume";
            case LocalCopy.Mirrored _ -> "mirror";
            case LocalCopy.Replica _ -> "replica";
            case LocalCopy.Nothing _ -> "none";
        };
        return Fields.of("guest", name())
                .and("data", kind)
                .and("dataAt", dataAt.orElse(null))
                .and("starts", starts() && obstacle == null)
                .and("obstacle", obstacle)
                .and("notes", notes);
    }
}
