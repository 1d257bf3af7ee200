package dev.holdfast.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps.Action;
import dev.holdfast.core.fence.Power;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** F12, with a shell script as agent. What must be killed sleeps for longer than a test may take. */
@Timeout(60)
class AgentRunTest {

    private static final Duration AMPLE = Duration.ofMinutes(2);
    private static final FenceLevel LEVEL = ScriptAgent.level(Map.of("ip", "10.77.9.11"), AMPLE);

    /** Ignores SIGTERM, and has a child whose parent is gone. */
    private static final String HANGS = "trap '' TERM; (sleep 100 & echo $$ $! > pids); sleep 100";

    @TempDir
    Path folder;

    private ScriptAgent agent;

    @BeforeEach
    void anAgent() {
        agent = new ScriptAgent(folder);
    }

    @Test
    void onlyExitCode2OfStatusIsOff() throws Exception {
        assertThat(ask("exit 0", Action.STATUS)).isEqualTo(AgentAnswer.of(Power.ON));
        assertThat(ask("echo 'Status: OFF'; exit 2", Action.STATUS)).isEqualTo(AgentAnswer.of(Power.OFF));
        assertThat(ask("exit 2", Action.STATUS)).isEqualTo(AgentAnswer.of(Power.OFF));
        assertThat(ask("echo 'Status: OFF'; exit 1", Action.STATUS).power()).isEqualTo(Power.UNKNOWN);
        assertThat(ask("exit 137", Action.STATUS)).isEqualTo(AgentAnswer.failed("fence_script ended with code 137"));
        assertThat(ask("exit 0", Action.OFF)).isEqualTo(AgentAnswer.of(Power.OFF));
        assertThat(ask("exit 2", Action.OFF).power()).isEqualTo(Power.UNKNOWN);
    }

    @Test
    void aScriptWithASyntaxErrorDoesNotSayOff() throws Exception {
        assertThat(ask("if then", Action.STATUS).power()).isEqualTo(Power.UNKNOWN);
    }

    @Test
    void everythingArrivesOnStandardInputAndNothingAsAnArgument() throws Exception {
        FenceLevel level = ScriptAgent.level(
                Map.of("ipaddr", "10.77.9.11", "power_timeout", "9", "ssl", "0", "ssl_insecure", "false"), AMPLE);
        agent.install("cat /proc/$$/cmdline /proc/$PPID/cmdline /proc/$$/environ > visible")
                .ask(level, Action.OFF, "12");

        assertThat(Files.readAllLines(folder.resolve("input")))
                .containsExactly(
                        "action=off",
                        "ip=10.77.9.11",
                        "password=" + ScriptAgent.PASSWORD,
                        "plug=12",
                        "power_timeout=9",
                        "power_wait=0",
                        "ssl=0");
        assertThat(Files.readString(folder.resolve("visible")))
                .contains("fence_script")
                .doesNotContain("sesam");
    }

    @Test
    void noAgentRunsWithAnOptionThatCanLieOrRunAProgram() throws Exception {
        AgentDevices devices = agent.install("exit 0");
        for (String line : List.of(
                "method=cycle",
                "action=reboot",
                "missing-as-off=1",
                "password_script=id",
                "plug=1,2",
                "ip=x\naction=on")) {
            String[] option = line.split("=", 2);
            FenceLevel level = ScriptAgent.level(Map.of(option[0], option[1]), AMPLE);
            assertThat(devices.ask(level, Action.OFF, "").power()).as(line).isEqualTo(Power.UNKNOWN);
        }
        assertThat(folder.resolve("input")).doesNotExist();
    }

    @Test
    void aPasswordThatTheAgentPrintsIsMaskedAlsoWhenQuoted() throws Exception {
        assertThat(ask(
                        "printf '%s\\n' \"2026-01-02 03:04:05,678 ERROR: Failed: $(grep password input)\" >&2; exit 1",
                        Action.OFF))
                .isEqualTo(AgentAnswer.failed("fence_script: password=***"));
        assertThat(ask("grep password input | sed \"s/'/'x'/\"; echo \"Please use '-h' for usage\"; exit 1", Action.OFF)
                        .detail())
                .startsWith("fence_script: password=")
                .doesNotContain("sesam", "dich");
    }

    @Test
    void tenMegabytesOfOutputHoldNothingUpAndAreNotKept() throws Exception {
        AgentRun.Ended ended = new AgentRun(
                        List.of("sh", "-c", "yes 0123456789 | head -c 10000000; exit 1"),
                        List.of(),
                        Map.of(),
                        true,
                        AMPLE)
                .run();
        assertThat(ended.exitedWith(1)).isTrue();
        assertThat(ended.output())
                .hasSizeBetween(AgentRun.MOST_OUTPUT - 11, AgentRun.MOST_OUTPUT)
                .endsWith("89\n");
        assertThat(ask("printf %9000s x | tr ' ' x; exit 1", Action.OFF).detail())
                .hasSizeLessThan(250);
    }

    @Test
    void anAgentThatHangsIsKilledWhenItsTimeIsUp() throws Exception {
        FenceLevel level = ScriptAgent.level(Map.of("ipaddr", "10.77.9.12"), Duration.ofMillis(200));
        assertThat(agent.install(HANGS).ask(level, Action.OFF, ""))
                .isEqualTo(AgentAnswer.failed("no answer from 10.77.9.12 within 0.2 s"));
        if (Files.exists(folder.resolve("pids")) && Files.size(folder.resolve("pids")) > 0) {
            ScriptAgent.awaitDead(agent.pids("pids"));
        }
    }

    @Test
    void aChildThatTheAgentLeavesIsKilled() throws Exception {
        assertThat(ask("sleep 100 & echo $! > pids", Action.OFF).power()).isEqualTo(Power.OFF);
        ScriptAgent.awaitDead(agent.pids("pids"));
    }

    @Test
    void anInterruptKillsTheGroupAndAChildWithASessionOfItsOwn() throws Exception {
        AgentDevices devices = agent.install("setsid sleep 100 & echo $! > apart; " + HANGS);
        FutureTask<AgentAnswer> asked = new FutureTask<>(() -> devices.ask(LEVEL, Action.OFF, ""));
        Thread thread = Thread.ofPlatform().start(asked);
        List<Long> pids = agent.pids("pids");
        thread.interrupt();

        assertThatThrownBy(asked::get).hasCauseInstanceOf(InterruptedException.class);
        ScriptAgent.awaitDead(pids);
        ScriptAgent.awaitDead(agent.pids("apart"));
    }

    @Test
    void theGroupDiesWithTheNode() throws Exception {
        agent.install(HANGS);
        Process node = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherNode.class.getName(),
                        folder.resolve("fence_script").toString())
                .start();
        try {
            List<Long> pids = agent.pids("pids");
            // By its handle: Process would close the pipes too.
            node.toHandle().destroyForcibly();
            ScriptAgent.awaitDead(pids);
        } finally {
            node.destroyForcibly();
        }
    }

    private AgentAnswer ask(String body, Action action) throws IOException, InterruptedException {
        return agent.install(body).ask(LEVEL, action, "");
    }

    /** Runs an agent in a process of its own. */
    static final class OtherNode {

        private OtherNode() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            new AgentRun(List.of(args), List.of(), Map.of(), true, Duration.ofMinutes(2)).run();
        }
    }
}
