package dev.holdfast.fencing.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The agents of this machine. Each is asked for its metadata once, and again when its file has changed. */
public final class FenceAgentCatalog {

    private static final Duration TO_DESCRIBE = Duration.ofSeconds(10);

    /** Whoever asks more often for an agent that failed gets the same answer: to ask costs a process. */
    private static final Duration FAILURE_KEPT = Duration.ofSeconds(10);

    private final AgentFinder finder;
    private final Map<Path, Described> described = new ConcurrentHashMap<>();
    private final Map<Path, Lock> locks = new ConcurrentHashMap<>();

    /** An agent that can be run. */
    record Agent(Path program, String xml, AgentMetadata metadata) {}

    /** Either the agent, or why it is none. */
    private record Described(FileTime modified, long at, Agent agent, String failure) {

        boolean holdsFor(FileTime now) {
            return modified.equals(now) && (agent != null || System.nanoTime() - at < FAILURE_KEPT.toNanos());
        }
    }

    public FenceAgentCatalog(AgentFinder finder) {
        this.finder = finder;
    }

    /** @throws IOException with one sentence for people */
    public InstalledAgent installed(String name) throws IOException, InterruptedException {
        Agent agent = agent(name);
        return new InstalledAgent(absent(agent), agent.xml());
    }

    /** The options whose default names a program that is not here. */
    List<String> absent(Agent agent) {
        return agent.metadata().parameters().values().stream()
                .filter(option ->
                        option.name().endsWith("_path") && option.byDefault().contains("bin/"))
                .filter(option -> finder.program(option.byDefault()).isEmpty())
                .map(AgentMetadata.Parameter::name)
                .toList();
    }

    Agent agent(String name) throws IOException, InterruptedException {
        Path program = finder.agent(name)
                .orElseThrow(() -> new IOException(
                        AgentFinder.isAgentName(name)
                                ? name + " is not installed: apt install fence-agents"
                                : "that is not the name of a fence agent, such as fence_ipmilan"));
        FileTime modified = Files.getLastModifiedTime(program);
        Lock lock = locks.computeIfAbsent(program, _ -> new ReentrantLock());
        lock.lockInterruptibly();
        try {
            Described known = described.get(program);
            if (known == null || !known.holdsFor(modified)) {
                known = describe(program, modified);
                described.put(program, known);
            }
            if (known.agent() == null) {
                throw new IOException(name + " cannot be used: " + known.failure());
            }
            return known.agent();
        } finally {
            lock.unlock();
        }
    }

    private static Described describe(Path program, FileTime modified) throws IOException, InterruptedException {
        AgentRun.Ended ended = new AgentRun(
                        List.of(program.toString(), "-o", "metadata"), List.of(), Map.of(), false, TO_DESCRIBE)
                .run();
        if (!ended.exitedWith(0)) {
            return new Described(modified, System.nanoTime(), null, "'" + program + " -o metadata' fails");
        }
        try {
            Agent agent = new Agent(program, ended.output(), AgentMetadata.parse(ended.output()));
            return new Described(modified, System.nanoTime(), agent, null);
        } catch (IllegalArgumentException unreadable) {
            return new Described(modified, System.nanoTime(), null, unreadable.getMessage());
        }
    }
}
