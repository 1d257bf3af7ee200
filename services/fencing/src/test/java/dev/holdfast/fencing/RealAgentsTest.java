package dev.holdfast.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.fence.BmcId;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.LevelSteps.Action;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.safety.CutRule.Verdict;
import dev.holdfast.fencing.Switching.Outcome;
import dev.holdfast.fencing.agent.AgentDevices;
import dev.holdfast.fencing.agent.AgentFinder;
import dev.holdfast.fencing.agent.FenceAgentCatalog;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The agents that people have, against a simulated BMC and PDU on loopback. */
@Tag("long")
@Timeout(120)
class RealAgentsTest {

    private static final AgentFinder PROGRAMS = AgentFinder.here();
    private static final String GUID = "a123456789abcdefb123456789abcdef";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** The outlets of an APC MasterSwitch: 1 is on, 2 is off. */
    private static final String OUTLETS = ".1.3.6.1.4.1.318.1.1.4.4.2.1.3.";

    @TempDir
    Path folder;

    private final List<Process> servers = new ArrayList<>();

    /** Each secret is its own name. */
    private final AgentDevices devices =
            new AgentDevices(new FenceAgentCatalog(PROGRAMS), name -> name, Path.of("/nonexistent"));

    @AfterEach
    void stopServers() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void fenceIpmilanNamesTheMachineCutsItAndSwitchesItOn() throws Exception {
        require("fence-agents ipmitool openipmi", "fence_ipmilan", "ipmitool", "ipmi_sim");
        Map<String, String> options = Map.of(
                "ip", "127.0.0.1", "ipport", startBmc(), "username", "holdfast", "lanplus", "true", "cipher", "3");
        FenceLevel bmc = new FenceLevel("bmc", "fence_ipmilan", options, Map.of("password", "sesam"), List.of(), LIMIT);

        LevelCheck check = LevelCheck.ofOther(devices, bmc);
        assertThat(check.power()).as(check.detail()).isEqualTo(Power.ON);
        assertThat(BmcId.same(check.machine(), GUID)).as(check.machine()).isTrue();

        assertThat(cut(bmc)).isEqualTo(new Outcome(true, "bmc", "power read as off"));
        assertThat(folder.resolve("power")).hasContent("0");
        assertThat(switching(bmc).restore().done()).isTrue();
        assertThat(folder.resolve("power")).hasContent("1");

        FenceLevel wrong =
                new FenceLevel("bmc", "fence_ipmilan", options, Map.of("password", "falsch"), List.of(), LIMIT);
        assertThat(cut(wrong).detail())
                .startsWith("bmc: fence_ipmilan: Unable to obtain")
                .doesNotContain("falsch");
    }

    @Test
    void fenceApcSnmpCutsBothOutletsButGivesNoProofForOneThatDoesNotExist() throws Exception {
        require("fence-agents snmp snmpd", "fence_apc_snmp", "snmpget", "snmpd");
        String port = startPdu();

        assertThat(cut(pdu(port, "99")).detail()).startsWith("pdu: outlet 99: read as off before it was switched");
        assertThat(cut(pdu(port, "4", "12"))).isEqualTo(new Outcome(true, "pdu", "power read as off"));
        assertThat(devices.ask(pdu(port), Action.STATUS, "5").power()).isEqualTo(Power.ON);
    }

    private Outcome cut(FenceLevel level) throws InterruptedException {
        return switching(level).cut(Map.of(), LevelSteps.HEAD_START);
    }

    private Switching switching(FenceLevel level) {
        return new Switching(devices, List.of(level), () -> Verdict.CARRY_OUT);
    }

    private static FenceLevel pdu(String port, String... outlets) {
        Map<String, String> options = Map.of("ip", "127.0.0.1", "ipport", port, "snmp_version", "2c");
        return new FenceLevel("pdu", "fence_apc_snmp", options, Map.of("community", "sesam"), List.of(outlets), LIMIT);
    }

    private String startBmc() throws IOException, InterruptedException {
        int port = freePort();
        Files.writeString(folder.resolve("power"), "1\n");
        Path chassis = Files.writeString(folder.resolve("chassis"), """
                #!/bin/sh
                case "$*" in
                  "set power "*) echo "$3" > power ;;
                  "get power") echo "power:$(cat power)" ;;
                esac
                """);
        Files.setPosixFilePermissions(chassis, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(folder.resolve("lan.conf"), """
                name "bmc"
                set_working_mc 0x20
                  startlan 1
                    addr 127.0.0.1 %d
                    priv_limit admin
                    allowed_auths_admin none md2 md5 straight
                    guid %s
                  endlan
                  chassis_control "./chassis"
                  user 2 true "holdfast" "sesam" admin 10 none md2 md5 straight
                """.formatted(port, GUID));
        Files.writeString(folder.resolve("emu.conf"), """
                mc_setbmc 0x20
                mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
                mc_enable 0x20
                """);
        return serve(port, "ipmi_sim", "-c", "lan.conf", "-f", "emu.conf", "-s", folder.toString(), "-n");
    }

    private String startPdu() throws IOException, InterruptedException {
        int port = freePort();
        List<String> lines = new ArrayList<>(List.of("rwcommunity sesam 127.0.0.1"));
        List.of(4, 5, 12).forEach(outlet -> lines.add("override -rw " + OUTLETS + outlet + " integer 1"));
        Files.write(folder.resolve("pdu.conf"), lines);
        return serve(
                port,
                "snmpd",
                "-f",
                "-C",
                "-c",
                "pdu.conf",
                "-Le",
                "-I",
                "override,vacm_conf",
                "udp:127.0.0.1:" + port);
    }

    /** Returns once it listens. */
    private String serve(int port, String program, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(PROGRAMS.program(program).orElseThrow().toString()));
        command.addAll(List.of(arguments));
        Path log = folder.resolve(program + ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "MIBS",
                        "",
                        "SNMP_PERSISTENT_DIR",
                        folder.resolve("state").toString()));
        Process server = builder.start();
        servers.add(server);
        while (!Files.readString(Path.of("/proc/net/udp")).contains(":%04X 00000000:0000".formatted(port))) {
            assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
            Thread.sleep(10);
        }
        return String.valueOf(port);
    }

    private static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static void require(String packages, String... programs) {
        for (String program : programs) {
            assumeTrue(PROGRAMS.program(program).isPresent(), program + " is missing: apt install " + packages);
        }
    }
}
