package dev.holdfast.operations.restore;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.operations.guest.SpecEdit;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A specification from a backup, changed for the place that it comes to, with a note on each change. */
public record AdaptedSpec(GuestSpec spec, List<String> notes) {

    public AdaptedSpec(GuestSpec spec) {
        this(spec, List.of());
    }

    public AdaptedSpec with(GuestSpec changed, String note) {
        return new AdaptedSpec(
                changed, Stream.concat(notes.stream(), Stream.of(note)).toList());
    }

    /** With assignments as {@code guest set} takes them. */
    public AdaptedSpec set(List<String> assignments) {
        if (assignments.isEmpty()) {
            return this;
        }
        SpecEdit edit = new SpecEdit(spec);
        assignments.forEach(edit::set);
        return new AdaptedSpec(edit.done(), notes);
    }

    /** Without rules that name nodes which the cluster lacks, or that keep the guest off the node which gets its data. */
    AdaptedSpec onNodes(List<String> nodes, String first) {
        NodeRules rules = spec.nodes();
        List<String> targets = spec.replication().targets();
        boolean fits = Stream.of(rules.allowed(), rules.preferred(), targets).allMatch(nodes::containsAll);
        if (!fits) {
            return with(
                    set(List.of("nodes.allowed=", "nodes.preferred=", "replication.targets="))
                            .spec(),
                    "Its rules name nodes that this cluster lacks (nodes.allowed %s, nodes.preferred %s, replication.targets %s). "
                                    .formatted(rules.allowed(), rules.preferred(), targets)
                            + "They are left out; set new ones with 'guest set'.");
        }
        if (!rules.allows(first) || !spec.replication().isTarget(first)) {
            throw Failure.badInput(
                    "%s may not run on node %s (nodes.allowed %s, replication.targets %s). Restore it on one of its nodes, "
                                    .formatted(spec.name(), first, rules.allowed(), targets)
                            + "or add --set nodes.allowed= --set replication.targets=");
        }
        return this;
    }

    AdaptedSpec onStorage(VolumeKind kept) {
        return spec.volume().isMetBy(kept)
                ? this
                : with(
                        set(List.of("volume=")).spec(),
                        "It asked for 'volume: %s', and this cluster has '%s'. That field is left out."
                                .formatted(lower(spec.volume()), lower(kept)));
    }

    /** The files that its {@code secret-file:} values name, and that do not exist. */
    public List<String> missingSecrets(Predicate<String> exists) {
        List<String> values = new ArrayList<>(spec.environment().values());
        if (spec.probe() instanceof ProbeSpec.Sql sql && sql.password() != null) {
            values.add(sql.password());
        }
        return values.stream()
                .filter(value -> value.startsWith(Passwords.IN_FILE))
                .map(value -> value.substring(Passwords.IN_FILE.length()))
                .distinct()
                .filter(exists.negate())
                .toList();
    }

    /** Allowed on these nodes alone. */
    static GuestSpec tied(GuestSpec spec, List<String> allowed, List<String> preferred) {
        return new AdaptedSpec(spec)
                .set(List.of("nodes.allowed=" + allowed, "nodes.preferred=" + preferred))
                .spec();
    }

    private static String lower(VolumeKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
