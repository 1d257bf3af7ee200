package dev.holdfast.lab.bench;

import dev.holdfast.host.process.Command;
import dev.holdfast.setup.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One run of {@code bench start}: the commands of one installation, as a user types them, on a new cluster. */
record StartRun(String launcher, Path data, int guests) {

    private static final int CALLS = 5;
    private static final int FIRST_PORT = 8000;
    private static final String GUEST = """
            name: g%d
            command: [sleep, infinity]
            port: %d
            probe: {kind: tcp}
            requestedState: stopped
            """;
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final double TICKS_PER_SECOND = 100;
    private static final int CHILDREN_USER_TICKS = 13;
    private static final int CHILDREN_SYSTEM_TICKS = 14;

    /** What is measured. */
    enum Step {
        VERSION("--version"),
        STATUS("status --short"),
        LIST("guest list"),
        CHANGE("guest set"),
        UP("up"),
        RESTART("node start c");

        private final String label;

        Step(String label) {
            this.label = label;
        }

        String label() {
            return label;
        }
    }

    /** The processor time is that of the command and of the nodes that it starts. */
    record Time(Step step, double seconds, double cpuSeconds) {}

    /** The cluster is off afterwards, also if this process is interrupted. */
    List<Time> measure() throws IOException {
        Thread powerOff = new Thread(this::powerOff);
        Runtime.getRuntime().addShutdownHook(powerOff);
        try {
            List<Time> times = new ArrayList<>(List.of(time(Step.UP, "a", "b", "c")));
            addGuests();
            for (Step step : List.of(Step.VERSION, Step.STATUS, Step.LIST, Step.CHANGE)) {
                // Unmeasured, so that the nodes are idle and the files are cached.
                command(words(step)).run();
                for (int call = 0; call < CALLS; call++) {
                    times.add(time(step));
                }
            }
            require("node stop c");
            times.add(time(Step.RESTART, "c"));
            return times;
        } finally {
            powerOff();
            Runtime.getRuntime().removeShutdownHook(powerOff);
        }
    }

    /** They are stopped, so that the host stays idle. */
    private void addGuests() throws IOException {
        Path file = data.resolve("guest.yaml");
        for (int guest = 0; guest < guests; guest++) {
            Files.writeString(file, GUEST.formatted(guest, FIRST_PORT + guest));
            require("guest add " + file);
        }
    }

    private static String words(Step step) {
        return step == Step.CHANGE ? step.label() + " g0 environment.N=n" + System.nanoTime() : step.label();
    }

    private void powerOff() {
        if (LocalCluster.existsIn(data)) {
            LocalCluster.open(data).killAll();
        }
    }

    private Time time(Step step, String... startedNodes) throws IOException {
        double cpu = -cpuOfEndedChildren();
        long begun = System.nanoTime();
        require(words(step));
        double seconds = (System.nanoTime() - begun) / 1e9;
        cpu += cpuOfEndedChildren();
        for (String node : startedNodes) {
            cpu += LocalCluster.open(data).node(node).processes().stream()
                    .flatMap(process -> ProcessHandle.of(process.pid()).stream())
                    .flatMap(process -> process.info().totalCpuDuration().stream())
                    .mapToDouble(used -> used.toMillis() / 1e3)
                    .sum();
        }
        return new Time(step, seconds, cpu);
    }

    private void require(String words) throws IOException {
        Command.Result result = command(words).run();
        if (!result.succeeded()) {
            throw new IOException(
                    "'" + words + "' failed in " + data + ": " + result.output().strip());
        }
    }

    private Command command(String words) {
        List<String> line = new ArrayList<>(List.of(launcher));
        line.addAll(List.of(words.split(" ")));
        return Command.of(line)
                .with(process -> process.environment()
                        .putAll(Map.of("HOLDFAST_NO_BUILD", "1", "HOLDFAST_DATA", data.toString())))
                .within(LIMIT)
                .withErrors();
    }

    private static double cpuOfEndedChildren() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(afterName[CHILDREN_USER_TICKS]) + Long.parseLong(afterName[CHILDREN_SYSTEM_TICKS]))
                / TICKS_PER_SECOND;
    }
}
