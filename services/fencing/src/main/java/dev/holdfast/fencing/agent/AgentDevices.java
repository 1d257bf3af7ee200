package dev.holdfast.fencing.agent;

import dev.holdfast.core.fence.AgentFamily;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps.Action;
import dev.holdfast.core.fence.Power;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reaches fence devices by the agents that are installed here. */
public final class AgentDevices implements FenceDevices {

    /** Where the kernel offers the BMC of this machine. */
    public static final Path OWN_BMC = Path.of("/dev/ipmi0");

    private static final int STATUS_OFF = 2;

    private final FenceAgentCatalog shelf;
    private final Secrets secrets;
    private final Path ownBmc;

    /** Gives the value of a secret. It is asked at each run, so a new password needs no restart. */
    @FunctionalInterface
    public interface Secrets {

        /** @throws IOException with a message for people, which holds no value */
        String read(String name) throws IOException;
    }

    public AgentDevices(FenceAgentCatalog shelf, Secrets secrets, Path ownBmc) {
        this.shelf = shelf;
        this.secrets = secrets;
        this.ownBmc = ownBmc;
    }

    @Override
    public AgentAnswer ask(FenceLevel level, Action action, String outlet) throws InterruptedException {
        try {
            FenceAgentCatalog.Agent agent = shelf.agent(level.agent());
            Map<String, String> values = secretsOf(level);
            List<String> input = AgentInput.lines(level, action, outlet, values, agent.metadata());
            AgentRun.Ended ended =
                    new AgentRun(List.of(agent.program().toString()), input, Map.of(), true, level.timeout()).run();
            Power power = power(action, ended);
            return power == Power.UNKNOWN
                    ? AgentAnswer.failed(why(level, agent, ended, values))
                    : AgentAnswer.of(power);
        } catch (IOException | IllegalArgumentException cannot) {
            return AgentAnswer.failed(String.valueOf(cannot.getMessage()));
        }
    }

    /** A shell or Python that cannot read its script exits with 2 as well, but says so (F6). */
    private static Power power(Action action, AgentRun.Ended ended) {
        if (ended.exitedWith(0)) {
            return action == Action.OFF ? Power.OFF : Power.ON;
        }
        String said = ended.output().toLowerCase(Locale.ROOT);
        return action == Action.STATUS
                        && ended.exitedWith(STATUS_OFF)
                        && (said.isBlank() || said.contains("status: off"))
                ? Power.OFF
                : Power.UNKNOWN;
    }

    private String why(
            FenceLevel level, FenceAgentCatalog.Agent agent, AgentRun.Ended ended, Map<String, String> values) {
        if (ended.exit().isEmpty()) {
            Map<String, String> open = AgentInput.options(level, Map.of(), agent.metadata());
            String seconds = BigDecimal.valueOf(level.timeout().toMillis(), 3)
                    .stripTrailingZeros()
                    .toPlainString();
            return "no answer from " + open.getOrDefault("ip", level.agent()) + " within " + seconds + " s";
        }
        List<String> missing = new InstalledAgent(shelf.absent(agent), agent.xml()).missingTools(level.options());
        if (!missing.isEmpty()) {
            return level.agent() + " needs " + String.join(", ", missing) + ": install it";
        }
        String said = FenceAgentOutput.lastLine(ended.output(), values.values());
        return level.agent()
                + (said.isEmpty() ? " ended with code " + ended.exit().getAsInt() : ": " + said);
    }

    @Override
    public Optional<String> machine(FenceLevel level) throws InterruptedException {
        if (!AgentFamily.isIpmi(level.agent())) {
            return Optional.empty();
        }
        try {
            AgentMetadata agent = shelf.agent(level.agent()).metadata();
            return BmcGuid.remote(agent, AgentInput.options(level, secretsOf(level), agent), level.timeout());
        } catch (IOException | IllegalArgumentException toldByStatus) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> ownMachine(FenceLevel level) throws InterruptedException {
        if (!AgentFamily.isIpmi(level.agent()) || !Files.exists(ownBmc)) {
            return Optional.empty();
        }
        try {
            return BmcGuid.local(shelf.agent(level.agent()).metadata(), level.timeout());
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
    }

    private Map<String, String> secretsOf(FenceLevel level) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, String> secret : level.secrets().entrySet()) {
            values.put(secret.getKey(), secrets.read(secret.getValue()));
        }
        return values;
    }
}
