package dev.holdfast.guard.server;

import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.process.ControlGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A cgroup for each start of a guest, where this machine has version 2: it finds what left the guest's session and
 * environment, and limits what the guest takes. It proves something beside the look at all processes, never in its place:
 * who leaves the group is not in it. A thread of its own kills and removes, as both may wait for the whole machine.
 */
final class GuestGroups {

    private static final String PREFIX = "holdfast.guest.";
    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);
    private static final Duration ABANDONED = Duration.ofHours(1);
    /** Microseconds in which a group may use its share of the processors; the kernel's own value. */
    private static final int CPU_PERIOD = 100_000;

    private final Optional<ControlGroup> room;
    private final String prefix;
    private final Log log;
    /** One of the same epoch may be on its way out. */
    private final AtomicInteger starts = new AtomicInteger();
    private final AtomicInteger leftOver = new AtomicInteger();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("cgroups").daemon().factory());

    GuestGroups(Optional<ControlGroup> room, String machine, Log log) {
        this.room = room.filter(here -> !machine.contains("/"));
        this.prefix = PREFIX + machine + ".";
        this.log = log;
    }

    /** Begins to kill and remove what an earlier guard of this machine left. */
    void removeLeftOver() {
        for (ControlGroup group : room.map(GuestGroups::childrenOf).orElse(List.of())) {
            String name = group.folder().getFileName().toString();
            if (name.startsWith(prefix)) {
                leftOver.incrementAndGet();
                thread.execute(() -> end(group, leftOver::decrementAndGet));
            } else if (name.startsWith(PREFIX) && isAbandoned(group)) {
                thread.execute(() -> remove(group));
            }
        }
    }

    /** Whether nothing lives in a group that an earlier guard left. */
    boolean isLeftOverGone() {
        return leftOver.get() == 0;
    }

    /** The group of one start. */
    Group of(StartOrder order) {
        return new Group(order);
    }

    private static List<ControlGroup> childrenOf(ControlGroup group) {
        try {
            return group.children();
        } catch (IOException gone) {
            return List.of();
        }
    }

    /** Of a machine that no longer exists, as after a test. */
    private static boolean isAbandoned(ControlGroup group) {
        try {
            Instant changed = Files.getLastModifiedTime(group.folder()).toInstant();
            return !group.isPopulated() && changed.isBefore(Instant.now().minus(ABANDONED));
        } catch (IOException gone) {
            return false;
        }
    }

    /** Until nothing lives in it, however long that takes. */
    private void end(ControlGroup group, Runnable gone) {
        if (group.isPopulated()) {
            try {
                group.kill();
            } catch (IOException again) {
                // Whoever is still there is seen by the next look.
            }
            thread.schedule(() -> end(group, gone), LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
        } else {
            gone.run();
            remove(group);
        }
    }

    private void remove(ControlGroup group) {
        try {
            group.remove();
        } catch (IOException left) {
            log.say("cannot remove an empty cgroup: " + left.getMessage());
        }
    }

    /** From the start of a guest to its end. Without cgroup v2 there is nothing to be made or awaited. */
    final class Group {

        private final StartOrder order;
        private ControlGroup made;
        private boolean releasing;
        private volatile boolean released;

        private Group(StartOrder order) {
            this.order = order;
        }

        /** On the launcher's thread: its folder, which the guest's first process has to enter; empty for none. */
        Optional<Path> make() {
            if (room.isPresent()) {
                String name = prefix + order.guest() + "." + order.epoch() + "." + starts.incrementAndGet();
                try {
                    made = room.get().make(name);
                } catch (IOException cannot) {
                    log.say(order.guest() + " gets no cgroup: " + cannot.getMessage());
                }
            }
            if (order.limits() != null) {
                limit(order.limits());
            }
            return Optional.ofNullable(made).map(ControlGroup::folder);
        }

        private void limit(ResourceLimits limits) {
            List<String> ignored = new ArrayList<>();
            if (limits.memoryBytes() != null && !set("memory.max", limits.memoryBytes().toString())) {
                ignored.add("memory");
            }
            if (limits.milliCpus() != null
                    && !set("cpu.max", limits.milliCpus() * (CPU_PERIOD / 1000L) + " " + CPU_PERIOD)) {
                ignored.add("cpus");
            }
            if (!ignored.isEmpty()) {
                String line = "holdfast: " + String.join(" and ", ignored) + " not limited: this node has no cgroup v2 with that"
                        + " controller. The systemd unit holdfast@ provides one\n";
                // The log's disk may hang, and other guests are waiting for their start.
                Thread.ofPlatform().daemon().name("limits-" + order.guest()).start(() -> tell(line));
            }
        }

        private boolean set(String file, String value) {
            return made != null && made.set(file, value);
        }

        private void tell(String line) {
            try {
                Files.writeString(order.log(), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException cannot) {
                log.say(order.guest() + ": " + line.strip());
            }
        }

        /** Has what is left in it killed, and it removed. Never waits; to be said once nothing enters it any more. */
        void release() {
            if (!releasing) {
                releasing = true;
                if (made == null) {
                    released = true;
                } else {
                    thread.execute(() -> end(made, () -> released = true));
                }
            }
        }

        /** Whether it was released and no process is left in it. */
        boolean isReleased() {
            return released;
        }
    }
}
