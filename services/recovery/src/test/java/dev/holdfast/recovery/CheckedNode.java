package dev.holdfast.recovery;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Node b, which holds no live volume, and guests for it. */
final class CheckedNode {

    static final Incarnation NOW = new Incarnation(1, 1);

    private CheckedNode() {}

    static NodeFacts in(Path folder, List<String> allowedPrograms, Supplier<Collection<NodeState>> nodes) {
        String volume = folder.resolve("live").toString();
        return new NodeFacts(
                "b",
                NOW,
                folder,
                new PromotedVolumes(1, null),
                Path.of("/run"),
                "machine",
                folder,
                start -> new Placeholders("db", volume, "127.0.0.1", 9000, "b", 1, "/bin/sh", "lib", allowedPrograms),
                _ -> Optional.empty(),
                nodes,
                () -> true);
    }

    static GuestSpec spec(String name, String fields) {
        String probe = fields.contains("probe:") ? "" : "probe: {kind: tcp}\n";
        GuestSpecReading read = GuestSpecFile.parse(name, "name: " + name + "\nport: 9000\n" + probe + fields);
        if (read instanceof GuestSpecReading.Accepted accepted) {
            return accepted.spec();
        }
        throw new AssertionError(read);
    }
}
