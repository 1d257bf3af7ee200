package dev.holdfast.setup.takeover;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.cluster.takeover.TakeoverNotice;
import dev.holdfast.operations.takeover.GuestTakeover;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.util.ArrayList;
import java.util.List;

/**
 * What a takeover would do, and what speaks against it.
 *
 * @param old this node in the old cluster
 * @param signsOfLife one sentence for each old node, guard or guest that answers
 */
public record TakeoverCheck(NodeConfig old, SavedState saved, List<String> signsOfLife, List<GuestTakeover> guests) {

    public boolean isPossible() {
        return signsOfLife.isEmpty() && guests.stream().allMatch(guest -> guest.obstacle() == null);
    }

    /** Throws a failure with the remedy unless it is. */
    public void requirePossible() {
        requireSilent(signsOfLife);
        List<String> stuck = guests.stream()
                .filter(guest -> guest.obstacle() != null)
                .map(GuestTakeover::name)
                .toList();
        if (!stuck.isEmpty()) {
            throw Failure.failed(
                    "%s cannot start here. Mend that, change a key with --set %s.KEY=VALUE, or add --except %s"
                            .formatted(String.join(", ", stuck), stuck.getFirst(), String.join(",", stuck)));
        }
    }

    static void requireSilent(List<String> signsOfLife) {
        if (!signsOfLife.isEmpty()) {
            throw Failure.failed("the old cluster is not gone: " + String.join("; ", signsOfLife)
                    + ". A guest must not run twice. Switch that host off, and run 'takeover' again");
        }
    }

    /** The other nodes, as {@code a and b}. */
    public String others() {
        List<String> names = old.peers();
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        String silence = others() + (old.peers().size() == 1 ? " does not answer." : " do not answer.");
        lines.add((signsOfLife.isEmpty()
                        ? silence
                        : "The old cluster is NOT gone: " + String.join("; ", signsOfLife) + ".")
                + " Last contact with the log: " + GuestTakeover.time(saved.contact()) + ".");
        int width =
                guests.stream().mapToInt(guest -> guest.name().length()).max().orElse(1) + 2;
        for (GuestTakeover guest : guests) {
            lines.add(guest.name() + " ".repeat(width - guest.name().length()) + guest.data(saved, old.node()));
            if (guest.obstacle() != null) {
                lines.add(" ".repeat(width) + "CANNOT START: " + guest.obstacle());
            }
            if (guest.isDeclared()) {
                guest.notes().forEach(note -> lines.add(" ".repeat(width) + "note: " + note));
            }
        }
        if (!TakeoverNotice.signers(old.cluster()).contains(old.node())) {
            lines.add("warning: " + old.node()
                    + " had no vote, so the old hosts will ignore its takeover. Unplug them before they boot.");
        }
        return lines;
    }

    public Fields fields() {
        return Fields.of("node", old.node())
                .and("possible", isPossible())
                .and("lastContact", saved.contact())
                .and("answering", signsOfLife)
                .and("guests", guests.stream().map(guest -> guest.fields(saved)).toList());
    }
}
