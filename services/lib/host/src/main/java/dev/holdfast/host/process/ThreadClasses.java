package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * The scheduling class and nice value of this process's threads. Linux keeps both for each thread, and a new thread or process
 * inherits them from the thread that makes it (sched(7)).
 */
final class ThreadClasses {
    private static final int SCHED_OTHER = 0;
    private static final int SCHED_RR = 2;
    private static final int SCHED_RESET_ON_FORK = 0x40000000;
    private static final int PRIO_PROCESS = 0;
    private static final int CALLER = 0;

    /** Above all ordinary threads, and below the kernel's own real-time threads, which serve network and watchdog. */
    private static final int REAL_TIME_PRIORITY = 1;

    private static final MethodHandle GETTID = Linkage.call("gettid", FunctionDescriptor.of(JAVA_INT));
    private static final MethodHandle GETPRIORITY =
            Linkage.call("getpriority", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SETPRIORITY =
            Linkage.call("setpriority", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SETSCHEDULER =
            Linkage.call("sched_setscheduler", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS));

    /** The threads that are starting a process. They keep their flag when the class changes meanwhile. */
    private final Set<Integer> starting = new HashSet<>();

    private boolean realTime;

    /** Of the calling thread. */
    static int nice() {
        try {
            return (int) GETPRIORITY.invokeExact(PRIO_PROCESS, CALLER);
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    static void setOwnNice(int nice) {
        setNice(CALLER, nice);
    }

    /** Changes nothing where the kernel refuses, or would not keep the value from child processes. */
    synchronized boolean setNiceOfAll(int nice) {
        boolean allowed = setClass(CALLER) && setNice(CALLER, nice);
        if (allowed) {
            forAll(thread -> setNice(thread, nice));
        }
        return allowed;
    }

    /** Returns whether the threads are in the real-time class now. They keep their nice value for the time outside it. */
    synchronized boolean setRealTime(boolean wanted) {
        realTime = wanted;
        if (setClass(ownId())) {
            forAll(this::setClass);
        } else {
            realTime = false;
        }
        return realTime;
    }

    /** The kernel gives the process the ordinary class, and no negative nice value. */
    Process startOrdinary(ProcessBuilder builder) throws IOException {
        int thread = beginStart();
        try {
            return builder.start();
        } finally {
            endStart(thread);
        }
    }

    /** The flag is set only for this moment, because it also holds for new threads. */
    private synchronized int beginStart() {
        int thread = ownId();
        starting.add(thread);
        setClass(thread);
        return thread;
    }

    private synchronized void endStart(int thread) {
        starting.remove(thread);
        setClass(thread);
    }

    /** A thread that is made meanwhile may have inherited the old value, so the list is read until it has no new one. */
    private static void forAll(IntConsumer change) {
        Set<String> done = new HashSet<>();
        int before;
        do {
            before = done.size();
            for (String thread : Objects.requireNonNullElse(new File("/proc/self/task").list(), new String[0])) {
                if (done.add(thread)) {
                    change.accept(Integer.parseInt(thread));
                }
            }
        } while (done.size() > before);
    }

    private boolean setClass(int thread) {
        int policy = (realTime ? SCHED_RR : SCHED_OTHER) | (starting.contains(thread) ? SCHED_RESET_ON_FORK : 0);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment priority = arena.allocateFrom(JAVA_INT, realTime ? REAL_TIME_PRIORITY : 0);
            return (int) SETSCHEDULER.invokeExact(thread, policy, priority) == 0;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    private static boolean setNice(int thread, int nice) {
        try {
            return (int) SETPRIORITY.invokeExact(PRIO_PROCESS, thread, nice) == 0;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    private static int ownId() {
        try {
            return (int) GETTID.invokeExact();
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }
}
