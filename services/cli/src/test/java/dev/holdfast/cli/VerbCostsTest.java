package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.verb.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Each verb has an answer to the question what it costs guests. {@code CostsTest} holds the costs themselves. */
class VerbCostsTest {

    private static final String WARNS = "warns";
    private static final String MEANS_IT = "stops or starts what it names, and means that";
    private static final String FREE = "takes no vote, replica or room, and stops no guest";

    /** A flag as the answer: refused if guests would end, unless that flag is given. */
    private static final Map<String, String> VERBS = Map.of(
            "--no-drain",
            "node stop",
            "--force",
            """
            node drain, node maintenance, node address, fence test, fence off, watchdog test, drill,
            settings rehearse, security revoke""",
            WARNS,
            "node kill, node remove, node replace, guest start, guest ignore, guest switchover, replicate pause",
            "warns by the forecast for the new specification",
            "guest add, guest set, guest import, guest create, apply",
            MEANS_IT,
            """
            down, security enable, fence confirm, fence end-promises, guest stop, guest disable, guest remove, guest rename, guest clear,
            guest rollback, guest reset, guest power-button, takeover, cluster stop, cluster start, disarm, arm, balance,
            guest accept-loss, accept-loss, backup restore, links cut, links silence, links delay""",
            FREE,
            """
            create, join, invite, init, up, status, console, doctor, support, events, nodes, guests,
            alerts set, alerts test, alerts show, alerts silence, alerts resume, alerts off,
            trouble list, trouble claim, trouble release, node list, node run, node ssh-key, node start, node add,
            fence set, fence secret, fence list, fence check, fence on, fence unset,
            guest list, guest show, guest console, guest maintenance,
            guest snapshot, guest snapshots, guest clone, guest disc, guest add-disk, guest log,
            guest attach-disk, guest delete-disk,
            replicas, replicas drop, replicate now, replicate resume,
            backup target set, backup target check, backup target list, backup target renew, backup now, backup prove,
            backup list, backup proofs, backup ls, backup get, backup thin, backup space,
            backup copy check, backup copy run, backup copy list, backup copy fetch,
            settings show, settings set, settings gap, schemas list, schemas register,
            security list, security renew, security password, security certificate, security lifetime,
            security user add, security user list, security user role, security user renew, security user remove,
            security groups, security factor, security user factor, login, logout,
            security authority renew, security authority retire,
            replay, what-if, audit, audit sign, why, timeline, export, import, receipt, links status, links heal""",
            "is halted by the cluster before it costs anything",
            "cluster reboot, cluster grow",
            "keeps its guests, and refuses by a rule of its own",
            "node reload",
            "is of the laboratory",
            "demo, bench, simulate, conformance, scenario");

    private static final Map<String, CommandLine> COMMANDS = new TreeMap<>();

    static {
        collect(Holdfast.commandLine());
    }

    @Test
    void eachVerbHasOneAnswer() {
        List<String> answered =
                VERBS.values().stream().flatMap(VerbCostsTest::split).toList();

        assertThat(COMMANDS.keySet().stream().filter(verb -> !answered.contains(verb)))
                .as("Add each new verb to VERBS. One that takes a vote, a replica or room away calls costs()")
                .isEmpty();
        assertThat(answered).doesNotHaveDuplicates().isSubsetOf(COMMANDS.keySet());
    }

    @ParameterizedTest
    @MethodSource("answers")
    void aVerbAsksForItsCostIfItsAnswerSaysSo(String verb, String answer) throws IOException {
        CommandLine command = COMMANDS.get(verb);
        String file = command.getCommand().getClass().getNestHost().getName().replace('.', '/') + ".java";
        String source = Files.readString(Path.of("src/main/java", file));

        assertThat(source.contains("costs().require(")).as("refuses").isEqualTo(answer.startsWith("--"));
        if (answer.startsWith("--")) {
            assertThat(command.getCommandSpec().optionsMap()).containsKey(answer);
        } else {
            assertThat(source.contains("costs().warn(")).as(WARNS).isEqualTo(answer.equals(WARNS));
        }
    }

    static Stream<Object[]> answers() {
        return VERBS.entrySet().stream()
                .flatMap(row -> split(row.getValue()).map(verb -> new Object[] {verb, row.getKey()}));
    }

    private static Stream<String> split(String verbs) {
        return Stream.of(verbs.split(",\\s+"));
    }

    private static void collect(CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            if (!(command.getCommand() instanceof Group)) {
                COMMANDS.put(command.getCommandSpec().qualifiedName().replaceFirst("^\\S+ ", ""), command);
            }
            collect(command);
        }
    }
}
