package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Each command about guests, their copies and their nodes is drawn by the random administrator, or has a reason why not. */
@NullMarked
class AdminActTest {

    private static final List<String> GROUPS = List.of("guest", "replicate", "replicas", "backup", "node");

    /** The commands by their reason. */
    private static final Map<String, String> LEFT_OUT = Map.of(
            "it changes no guest",
            """
            guest list, guest show, guest snapshots, guest log, guest console, node list, node ssh-key, backup target, backup list,
            backup proofs, backup ls, backup get, backup space, backup copy""",
            "it brings a system that a ledger cannot ask",
            "guest create, guest import, guest disc",
            "it turns off the care that the judge relies on",
            "guest ignore, guest maintenance",
            "no drawn step should lead to the state that it needs",
            "guest clear, guest accept-loss",
            "it does the same as a command of the guest's own system",
            "guest reset, guest power-button",
            "it deletes what the judge does not follow",
            "replicas drop, backup thin",
            "it needs other hosts than the three of the test",
            "node add, node remove, node address, node run",
            "'node stop' runs the same code",
            "node drain");

    @Test
    void eachCommandIsDrawnOrLeftOutForAReason() {
        List<String> commands = Holdfast.commandLine().getSubcommands().values().stream()
                .filter(group -> GROUPS.contains(group.getCommandName()))
                .flatMap(group -> group.getSubcommands().values().stream()
                        .map(verb -> group.getCommandName() + " " + verb.getCommandName()))
                .distinct()
                .toList();
        Stream<String> drawn = Stream.of(AdminAct.values())
                .flatMap(act -> act.verbs.stream())
                .filter(verb -> !verb.startsWith("fence"));
        Stream<String> leftOut = LEFT_OUT.values().stream().flatMap(verbs -> Stream.of(verbs.split(",\\s+")));

        assertThat(Stream.concat(drawn, leftOut))
                .as("AdminAct and LEFT_OUT")
                .containsExactlyInAnyOrderElementsOf(commands);
    }
}
