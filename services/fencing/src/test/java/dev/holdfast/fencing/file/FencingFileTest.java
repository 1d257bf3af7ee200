package dev.holdfast.fencing.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.fencing.agent.AgentMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads fencing files and checks them against the recorded metadata of real agents. */
class FencingFileTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final Path EXAMPLE = Path.of("../..", FencingFile.EXAMPLE);
    private static final String PLAIN = """
            powerOnAfter: 1m
            nodes:
              a:
                - name: pdu
                  agent: fence_apc_snmp
                  options: {ip: 10.77.9.20, username: "jürgen"}
                  outlets: [4, 12]
            """;

    @Test
    void theExamplePassesTheChecksOfItsFiveAgents() throws IOException {
        FencingFile file = checked(Files.readAllBytes(EXAMPLE));

        assertThat(file.problems()).isEmpty();
        FencingSettings settings = file.settings().orElseThrow();
        assertThat(settings.retest()).isEqualTo("first sunday 03:00");
        assertThat(settings.nodes().values().stream().flatMap(List::stream))
                .extracting(FenceLevel::agent)
                .containsExactly("fence_ipmilan", "fence_apc_snmp", "fence_redfish", "fence_pve", "fence_virsh");
        assertThat(settings.levelsOf("a").getFirst().options())
                .containsEntry("lanplus", "1")
                .containsEntry("cipher", "17");
        assertThat(settings.levelsOf("a").getLast().secrets()).containsEntry("snmp_priv_passwd", "pdu-priv");
        assertThat(settings.levelsOf("a").getLast().timeout()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void whatIsLeftOutHasItsDefault() {
        FencingSettings settings =
                settings("nodes: {a: {agent: fence_idrac, options: {ipaddr: bmc-a, lanplus: true}}, b: }");

        FenceLevel level = new FenceLevel(
                "idrac",
                "fence_idrac",
                Map.of("ipaddr", "bmc-a", "lanplus", "true"),
                Map.of(),
                List.of(),
                Duration.ofSeconds(5));
        assertThat(settings)
                .isEqualTo(new FencingSettings(null, Duration.ofSeconds(30), null, Map.of("a", List.of(level))));
    }

    @Test
    void neverKeepsANodeOff() {
        assertThat(settings(PLAIN.replace("1m", "Never")).powerOnAfter()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"})
    void anEncodingChangesNothingWithOrWithoutItsMark(String name) {
        Charset charset = Charset.forName(name);
        String windows = PLAIN.replace("\n", "\r\n");

        assertThat(checked(windows.getBytes(charset)).settings()).contains(settings(PLAIN));
        assertThat(checked(((name.startsWith("UTF") ? "\uFEFF" : "") + PLAIN).getBytes(charset))
                        .settings())
                .contains(settings(PLAIN));
    }

    @Test
    void tabsLetterCaseAndPastedQuotesChangeNothing() {
        String typed = "Power_On_After:\t1M\nNODES:\n\tA:\n\t\t- Name: PDU\n\t\t  Agent: Fence_APC_SNMP\n"
                + "\t\t  Options: {IP:\u00A010.77.9.20, UserName: \u201Cjürgen\u201D}\n\t\t  Outlets: 4, 12\n";

        assertThat(settings(typed)).isEqualTo(settings(PLAIN));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        apc_snmp | options: {ip: p, plugg: 4} \
            | options.plugg: fence_apc_snmp has no such option; did you mean plug? Use 'outlets' for it
        ipmilan | options: {ip: p, usrname: u} | options.usrname: fence_ipmilan has no such option; did you mean username?
        ipmilan | options: {ip: p, colour_of_case: red} \
            | options.colour_of_case: fence_ipmilan has no such option. List its options with: fence_ipmilan -o metadata
        ipmilan | options: {ip: p, password: x} \
            | options.password: a secret does not belong in this file: 'holdfast fence secret NAME', then secrets: {password: NAME}
        apc_snmp | options: {ip: p, plug: 4, community: x} \
            | options.community: a secret does not belong in this file: 'holdfast fence secret NAME', then secrets: {community: NAME}
        ipmilan | options: {ip: p, method: cycle} | options.method: is not allowed: it can report success for a machine that runs
        virsh | options: {missing_as_off: 1} | options.missing_as_off: is not allowed: it can report success for a machine that runs
        ipmilan | options: {ip: p, action: reboot} | options.action: is not allowed: it can report success for a machine that runs
        ipmilan | options: {ip: p, delay: 5} | options.delay: is not allowed: it can report success for a machine that runs
        ipmilan | options: {ip: p, password_script: /bin/true} \
            | options.password_script: is not allowed: it would let the settings run a program or write a file on each node
        scsi | name: disk | agent: fence_scsi cuts off storage, not power: the guests would run on
        brocade | name: san | agent: fence_brocade cuts off storage, not power: the guests would run on
        sbd | name: sbd | agent: fence_sbd does not cut power: the guests would run on
        dummy | name: none | agent: fence_dummy does not cut power: the guests would run on
        ipmilan | options: {ip: p, privlvl: admin} | options.privlvl 'admin': must be one of callback, user, operator, administrator
        ipmilan | options: {ip: p, lanplus: 2} | options.lanplus '2': must be true or false
        ipmilan | options: {ip: p, ipport: ipmi} | options.ipport 'ipmi': must be a whole number
        ipmilan | options: {ip: p, power_wait: 2s} | options.power_wait '2s': must be a number of seconds, without a unit
        ipmilan | options: {ip: p, ipaddr: q} | options.ipaddr: sets ip a second time: keep one of them
        ipmilan | options: {username: u} | options.ip: is missing: fence_ipmilan needs it
        redfish | options: {ip: p} | options.username: is missing: fence_redfish needs it
        ipmilan | options: {ip: p}, outlets: [1] | outlets: fence_ipmilan switches one host and has no outlets: remove the field
        apc | options: {ip: p, username: u} | outlets: is missing: fence_apc needs the outlets, or the name of the virtual machine
        ipmilan | options: {ip: p, IP: q} | options.IP: is given twice: keep one of them
        ipmilan | timeout: 5 | timeout '5': must be a whole number and a unit, ms, s, m or h, for example 500ms or 5s
        ipmilan | outlet: 5 \
            | outlet: is not a known field. Did you mean outlets? Known fields: name, agent, options, secrets, outlets, timeout
        """)
    void aBadLevelIsRefusedWithItsLineAndTheRemedy(String agent, String fields, String answer) {
        FencingFile file = checked("nodes:\n  a:\n    - {agent: fence_" + agent + ", " + fields + "}\n");

        assertThat(file.problems()).containsExactly("fencing.yaml:3: nodes.a[0]." + answer);
        assertThat(file.settings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "fence_scsi, 'fence_other cuts off storage or network, not power: the guests would run on'",
        "fence_ifmib, 'fence_other cuts off storage or network, not power: the guests would run on'",
        "fence_kdump, fence_other cannot switch the power off and read it back",
    })
    void anAgentOfAnUnknownNameIsJudgedByItsActions(String like, String answer) {
        FencingFile file = parsed("nodes: {a: [{agent: fence_other}]}".getBytes(StandardCharsets.UTF_8));

        file.check("fence_other", metadata(like));

        assertThat(file.problems()).containsExactly("fencing.yaml:1: nodes.a[0].agent: " + answer);
    }

    @Test
    void oneOutletIsNotGivenToTwoNodes() {
        FencingFile file = checked(PLAIN + "  b: [{agent: fence_apc_snmp, options: {ip: 10.77.9.20}, outlets: [4]}]");

        assertThat(file.problems())
                .containsExactly("fencing.yaml:8: nodes.b[0]: outlet 4 of 10.77.9.20 is given to a and b");
    }

    @Test
    void oneBmcIsNotGivenToTwoNodes() {
        String level = "[{agent: fence_ipmilan, options: {ip: 10.77.9.11}}]";

        assertThat(checked("nodes: {a: " + level + ", b: " + level + "}").problems())
                .singleElement()
                .asString()
                .endsWith("10.77.9.11 is given to a and b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        powerOnAfter: 1m | powerOnAfter: 0s | :1: powerOnAfter '0s': can mean two things: write 1s for at once, or never
        powerOnAfter: 1m | retest: sunday | :1: retest: 'sunday' is no day of a quarter
        powerOnAfter: 1m | patiense: 3s | :1: patiense: is not a known field. Did you mean patience?
        ` a:` | ` x:` | :3: nodes.x: is no node; the nodes are a, b, c
        [4, 12] | [4, 12 | : is not YAML:
        """)
    void aMistakeOutsideALevelIsNamed(String right, String wrong, String answer) {
        assertThat(checked(PLAIN.replace(right, wrong)).problems())
                .singleElement()
                .asString()
                .contains(answer);
    }

    @Test
    void aFileWithoutLevelsDoesNotTurnFencingOff(@TempDir Path folder) {
        assertThat(checked("# nothing").problems())
                .containsExactly("fencing.yaml: is empty: begin with " + FencingFile.EXAMPLE);
        assertThat(checked("nodes: {}").problems()).singleElement().asString().endsWith("run 'holdfast fence unset'");
        assertThat(FencingFile.read(folder, NODES).problems()).containsExactly(folder + ": is a folder: name a file");
        assertThat(FencingFile.read(folder.resolve("x"), NODES).problems())
                .singleElement()
                .asString()
                .contains("does not exist");
    }

    private static FencingSettings settings(String text) {
        FencingFile file = checked(text);
        assertThat(file.problems()).isEmpty();
        return file.settings().orElseThrow();
    }

    private static FencingFile checked(String text) {
        return checked(text.getBytes(StandardCharsets.UTF_8));
    }

    private static FencingFile checked(byte[] bytes) {
        FencingFile file = parsed(bytes);
        file.settings().stream()
                .flatMap(settings -> settings.nodes().values().stream())
                .flatMap(List::stream)
                .forEach(level -> file.check(level.agent(), metadata(level.agent())));
        return file;
    }

    private static FencingFile parsed(byte[] bytes) {
        return FencingFile.parse("fencing.yaml", bytes, NODES);
    }

    private static AgentMetadata metadata(String agent) {
        try (InputStream in = FencingFileTest.class.getResourceAsStream("/fence-metadata/" + agent + ".xml")) {
            return AgentMetadata.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
