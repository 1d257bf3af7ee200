package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.ControlGroup;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.SmallJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the kernel says of supervisor, guard and guests. infra/ci/cgroup2 gives it the controllers of cgroup v2. */
@Tag("long")
class PriorityIT {
    private static final String ORDINARY = "nice 0, class 0";
    private static final String REAL_TIME = "nice -20, class 2";

    /** The test itself may run with a positive nice value, with which nothing is raised. */
    private static final String AT_NICE_ZERO = "exec nice -n $((-$(nice))) \"$@\"";

    @BeforeEach
    void needsTheRightToRaise() {
        assumeTrue(
                Command.of("/bin/sh", "-c", "[ $(nice -n -40 nice) = -20 ]")
                        .attempt()
                        .succeeded(),
                "needs root");
    }

    @Test
    void allThreadsOfTheGuardComeFirstAndItsGuestsInheritNothing() throws Exception {
        try (Machine machine = new Machine(List.of("/bin/sh", "-c", AT_NICE_ZERO, "sh"))) {
            machine.startSupervisor();
            ProcessIdentity guest = startGuest(machine);
            ProcessIdentity guard = machine.awaitRecorded("guard");
            String expected = mayUseRealTime() ? REAL_TIME : "nice -20, class 0";

            machine.await("the guard to be " + expected, () -> classes(guard).equals(Set.of(expected)));
            assertThat(classes(machine.awaitRecorded("supervisor"))).containsExactly("nice -10, class 0");
            assertThat(classes(guest)).containsExactly(ORDINARY);
            if (Files.exists(Path.of("/proc/self/autogroup"))) {
                assertThat(file(guard, "autogroup")).endsWith(" nice -20");
                assertThat(file(guest, "autogroup")).endsWith(" nice 0");
            }
        }
    }

    @Test
    void withoutTheRightOrUnderNiceAGuardRunsItsGuestsAsItIs() throws Exception {
        Map<String, List<String>> starts = Map.of(
                ORDINARY,
                List.of(
                        "/bin/sh",
                        "-c",
                        AT_NICE_ZERO,
                        "sh",
                        "setpriv",
                        "--bounding-set=-sys_nice",
                        "--inh-caps=-sys_nice"),
                "nice 3, class 0",
                List.of("/bin/sh", "-c", AT_NICE_ZERO, "sh", "nice", "-n", "3"));
        for (Map.Entry<String, List<String>> start : starts.entrySet()) {
            try (Machine machine = new Machine(start.getValue())) {
                machine.startSupervisor();

                assertThat(classes(startGuest(machine))).containsExactly(start.getKey());
                assertThat(classes(machine.awaitRecorded("guard"))).containsExactly(start.getKey());
            }
        }
    }

    @Test
    void aGuardThatCannotRaiseItselfKeepsAnInheritedValueFromItsGuests() throws Exception {
        List<String> start = new ArrayList<>(List.of("/bin/sh", "-c", AT_NICE_ZERO, "sh", "nice", "-n", "-5"));
        start.addAll(List.of("setpriv", "--bounding-set=-sys_nice", "--inh-caps=-sys_nice"));
        try (Machine machine = new Machine(start)) {
            machine.startSupervisor();

            assertThat(classes(startGuest(machine))).containsExactly(ORDINARY);
        }
    }

    @Test
    void aProcessThatSpinsLeavesTheRealTimeClassUntilItIsCalm() throws Exception {
        assumeTrue(mayUseRealTime(), "needs the real-time class");
        try (Machine machine = new Machine(List.of("/bin/sh", "-c", AT_NICE_ZERO, "sh"))) {
            Process process = machine.start("spinning", spinning());
            Path log = machine.logs().resolve("spinning.log");
            machine.await("its programs", () -> Files.readString(log).contains("a missing program is not started"));
            assertThat(Files.readString(log))
                    .startsWith("real-time")
                    .contains("child 0 ", "SCHED_OTHER")
                    .doesNotContain("nice -");

            signal(process);
            machine.await(
                    "it to leave the class",
                    () -> classes(Machine.identity(process)).equals(Set.of("nice -20, class 0")));
            signal(process);
            machine.await(
                    "it to return", () -> classes(Machine.identity(process)).equals(Set.of(REAL_TIME)));
        }
    }

    @Test
    void aTransferGetsNoMoreProcessorTimeThanABusyGuest() throws Exception {
        try (Machine machine = new Machine(List.of("/bin/sh", "-c", AT_NICE_ZERO, "sh"))) {
            Process transfer = machine.start(
                    "transfer",
                    SmallJvm.command(Machine.javaHome(), Machine.classPath(), TransferProcess.class, List.of()));
            machine.await(
                    "the transfer",
                    () -> text(machine.logs().resolve("transfer.log")).contains("computing"));
            List<Process> guests = new ArrayList<>();
            while (guests.size() < 3 * Runtime.getRuntime().availableProcessors()) {
                guests.add(machine.start("guest", List.of("setsid", "/bin/sh", "-c", "while :; do :; done")));
            }
            long before = millisOf(transfer);

            machine.await("a second for each guest", () -> guests.stream().allMatch(guest -> millisOf(guest) > 1000));

            long ofTransfer = millisOf(transfer) - before;
            double ofGuest =
                    guests.stream().mapToLong(PriorityIT::millisOf).average().orElseThrow();
            System.out.printf("processor time: %d ms for the transfer, %.0f ms for a guest%n", ofTransfer, ofGuest);
            assertThat(ofTransfer / ofGuest).isBetween(0.4, 2.0);
        }
    }

    @Test
    void withControllersTheNodeHasWeightsThatGuestsAndProgramsLack() throws Exception {
        Optional<ControlGroup> room = ControlGroup.ownRoom();
        assumeTrue(
                room.isPresent()
                        && text(room.get().folder().resolve("cgroup.subtree_control"))
                                .matches(".*cpu io memory.*"),
                "needs the controllers of cgroup v2");
        ControlGroup unit = room.get().make("holdfast-test-" + System.nanoTime() + ".service");
        Path leaf = unit.folder().resolve("holdfast.node");
        String enter = "cd \"$0\"; cd holdfast.node 2>/dev/null; echo 0 >cgroup.procs; cd /; " + AT_NICE_ZERO;
        try (Machine machine =
                new Machine(List.of("/bin/sh", "-c", enter, unit.folder().toString()))) {
            machine.startSupervisor();
            ProcessIdentity guest = startGuest(machine);
            machine.start("spinning", spinning());
            Path log = machine.logs().resolve("spinning.log");
            machine.await("its programs", () -> Files.readString(log).contains("a missing program is not started"));

            assertThat(text(leaf.resolve("cpu.weight"))).isEqualTo("1000");
            assertThat(text(leaf.resolve("memory.min"))).isEqualTo("536870912");
            assertThat(text(unit.folder().resolve("cgroup.subtree_control"))).isEqualTo("cpu io memory");
            assertThat(file(machine.awaitRecorded("guard"), "cgroup")).endsWith("/holdfast.node");
            assertThat(classes(machine.awaitRecorded("guard"))).allMatch(each -> each.startsWith("nice -20"));
            assertThat(Files.readString(log)).contains("child 0 ", "/holdfast.programs");
            Path ofGuest = unit.folder().resolve(Path.of(file(guest, "cgroup")).getFileName());
            assertThat(ofGuest.toString()).contains("holdfast.guest.");
            assertThat(text(ofGuest.resolve("cpu.weight"))).isEqualTo("100");
            assertThat(classes(guest)).containsExactly(ORDINARY);
            System.out.println("with controllers: " + Files.readString(log));
        } finally {
            unit.kill();
            while (unit.isPopulated()) {
                Thread.sleep(10);
            }
            unit.remove();
        }
    }

    private static long millisOf(Process process) {
        return process.info().totalCpuDuration().orElseThrow().toMillis();
    }

    private static List<String> spinning() {
        return SmallJvm.command(Machine.javaHome(), Machine.classPath(), SpinningProcess.class, List.of());
    }

    private static void signal(Process process) throws IOException {
        process.getOutputStream().write(0);
        process.getOutputStream().flush();
    }

    private static boolean mayUseRealTime() {
        return Command.of("chrt", "--rr", "1", "true").attempt().succeeded();
    }

    private static ProcessIdentity startGuest(Machine machine) throws IOException {
        Incarnation armed = machine.awaitArmed();
        ProcessIdentity guest = machine.connect()
                .start(machine.order("db", armed, "exec sleep $1"))
                .orThrow();
        machine.await("the guest to sleep", () -> file(guest, "comm").equals("sleep"));
        return guest;
    }

    /** Of all its threads but those that wait for a child: Java makes them while it starts the child, and they are reset with it. */
    private static Set<String> classes(ProcessIdentity process) throws IOException {
        Set<String> classes = new TreeSet<>();
        for (Path thread : FileTree.children(Path.of("/proc/" + process.pid() + "/task"))) {
            String line = text(thread.resolve("stat"));
            if (!line.isEmpty() && !line.contains("(process reaper")) {
                String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ");
                classes.add("nice " + fields[16] + ", class " + fields[38]);
            }
        }
        return classes;
    }

    private static String file(ProcessIdentity process, String name) {
        return text(Path.of("/proc/" + process.pid(), name));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException gone) {
            return "";
        }
    }
}
