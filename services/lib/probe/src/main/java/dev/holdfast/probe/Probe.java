package dev.holdfast.probe;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.host.process.Deadline;
import dev.holdfast.qemu.monitor.GuestAgent;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Asks one guest once whether it answers. */
public final class Probe {

    static final ProbeResult TOO_LARGE =
            new ProbeResult.Refusing("the answer does not fit into the probe's memory. Check probe.url and probe.query");
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final Callable<?> question;
    private final Duration timeout;
    private final Deadline deadline;
    /** Of this probe alone: a call that is stuck must not hold up the next run of its guest. */
    private final String name;
    private boolean isInNode;

    private Probe(String guest, Callable<?> question, Duration timeout) {
        this.name = guest + "-" + NUMBERS.incrementAndGet();
        this.question = question;
        this.timeout = timeout;
        this.deadline = new Deadline("probe-" + guest);
    }

    /**
     * The probe that the spec describes.
     *
     * @param values what its placeholders stand for where it runs; their address must not be {@code null}
     * @param sockets where it is spoken with if it is a virtual machine
     * @throws InvalidGuestSpec if a placeholder has no value
     */
    public static Probe of(GuestSpec spec, Placeholders values, MachineSockets sockets) {
        String address = values.expand("address", "${address}");
        Callable<?> question = switch (spec.probe()) {
            case ProbeSpec.Tcp _ -> new TcpQuestion(address, spec.port());
            case ProbeSpec.Http http -> new HttpQuestion(address, spec.port(),
                    values.expand("probe.path", http.path()), http.leastStatus(), http.mostStatus());
            case ProbeSpec.Sql sql -> new SqlQuestion(values.expand("probe.url", sql.url()), sql.user(),
                    sql.password(), sql.query());
            case ProbeSpec.Command command -> new CommandQuestion(
                    values.command("probe.command", command.command()), environment(spec, values),
                    MachineUser.chosen(spec).orElse(null));
            case ProbeSpec.Rdp _ -> new RdpProbe(address, spec.port());
            case ProbeSpec.Agent _ -> () -> ping(new GuestAgent(sockets));
        };
        return new Probe(spec.name(), question, spec.probe().timing().timeout());
    }

    /** For a node's process, which must not run a database's driver: see {@link SqlProcess}. */
    public Probe inNode() {
        isInNode = true;
        return this;
    }

    private static Void ping(GuestAgent agent) throws IOException {
        try {
            agent.ping();
            return null;
        } catch (GuestAgent.Refused refused) {
            throw new Refused(refused.getMessage());
        }
    }

    /** One that cannot be asked. */
    public static Probe unusable(GuestSpec spec, InvalidGuestSpec why) {
        return new Probe(spec.name(), () -> {
            throw Refused.notAsked(why.getMessage());
        }, spec.probe().timing().timeout());
    }

    /**
     * The guest's answer, or why there is none; takes little longer than the timeout at most, whatever the guest does.
     *
     * @throws InterruptedException if the caller was interrupted while it waited
     */
    public ProbeResult ask() throws InterruptedException {
        return isInNode && question instanceof SqlQuestion sql ? SqlProcess.ask(name, sql, timeout) : ask(deadline, question, timeout);
    }

    static ProbeResult ask(Deadline deadline, Callable<?> question, Duration timeout) throws InterruptedException {
        long begun = System.nanoTime();
        AtomicReference<Double> waitedPart = new AtomicReference<>(0.0);
        try {
            deadline.call(question, timeout, () -> {
                // Only a command asks with less priority than the node has.
                if (question instanceof CommandQuestion command) {
                    waitedPart.set(command.waitedPart(begun));
                }
            });
            return new ProbeResult.Answering(Duration.ofNanos(System.nanoTime() - begun));
        } catch (TimeoutException late) {
            return new ProbeResult.Failing("no answer within %d ms".formatted(timeout.toMillis()), waitedPart.get());
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof OutOfMemoryError) {
                return TOO_LARGE;
            }
            String reason = oneLine(failed.getCause());
            return failed.getCause() instanceof Refused ? new ProbeResult.Refusing(reason) : new ProbeResult.Failing(reason);
        }
    }

    /** The guest's own, and what the guard adds to it. */
    private static Map<String, String> environment(GuestSpec spec, Placeholders values) {
        Map<String, String> environment = new HashMap<>(spec.environmentWith(values));
        environment.put("HOLDFAST_GUEST", spec.name());
        environment.put("HOLDFAST_NODE", values.node());
        environment.put("HOLDFAST_EPOCH", Long.toString(values.epoch()));
        return environment;
    }

    private static String oneLine(Throwable failure) {
        String message = failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        String line = message.replaceAll("\\s+", " ");
        return line.length() <= 300 ? line : line.substring(0, 297) + "...";
    }
}
