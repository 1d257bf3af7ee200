package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.node.endpoint.PriorityFacts.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On folders that stand for /proc and /sys. */
class PriorityFactsTest {
    private static final String SLICE = "sys/fs/cgroup/system.slice";
    private static final String UNIT = SLICE + "/holdfast@a.service";
    private static final String LEAF = UNIT + "/holdfast.node";

    @TempDir
    Path root;

    @Test
    void withALeafItsWeightDecides() throws IOException {
        process("7", -20, 2);
        process("self", -10, 0);
        write(LEAF + "/cpu.weight", "100");
        assertThat(in(LEAF).processor("7").inForce()).isFalse();

        write(LEAF + "/cpu.weight", "1000");
        assertThat(in(LEAF).processor("7"))
                .isEqualTo(new Fact(true, "the guard has real-time priority, the node cpu.weight 1000"));
        process("7", 0, 0);
        assertThat(in(LEAF).processor("7").inForce()).isFalse();
    }

    @Test
    void whereSessionsShareTheProcessorANiceValueAloneIsNotEnough() throws IOException {
        process("7", -20, 0);
        process("self", -10, 0);
        write("proc/7/autogroup", "/autogroup-3 nice -20");
        write("proc/self/autogroup", "/autogroup-4 nice 0");
        assertThat(in(UNIT).processor("7")).isEqualTo(new Fact(true, "the guard has nice -20, the node nice -10"));

        write("proc/sys/kernel/sched_autogroup_enabled", "1");
        assertThat(in(UNIT).processor("7").inForce()).isFalse();
        write("proc/self/autogroup", "/autogroup-4 nice -10");
        assertThat(in(UNIT).processor("7").inForce()).isTrue();
    }

    @Test
    void memoryIsProtectedOnlyAsFarAsEachGroupAboveIs() throws IOException {
        write(LEAF + "/memory.min", "536870912");
        write(UNIT + "/memory.min", "max");
        write(SLICE + "/memory.min", "0");
        assertThat(in(LEAF).memory()).isEqualTo(new Fact(false, "memory.min of system.slice is 0"));

        write(SLICE + "/memory.min", "268435456");
        assertThat(in(LEAF).memory()).isEqualTo(new Fact(true, "memory.min 256 MiB"));
        assertThat(in(UNIT).memory().inForce()).isFalse();
    }

    @Test
    void aWeightCountsOnlyOnDisksThatFollowIt() throws IOException {
        Path partition = device("sda/sda1", "8:1");
        write("sys/block/sda/sda1/partition", "1");
        device("sda", "8:0");
        device("sdb", "8:16");
        Files.createSymbolicLink(device("dm-0", "253:0").resolve("slaves/sda1"), partition);
        write("sys/block/sda/queue/scheduler", "[mq-deadline] bfq none");
        write(LEAF + "/io.weight", "default 1000");
        write(LEAF + "/io.bfq.weight", "default 100");

        assertThat(in(LEAF).disk("253:0", "8:1")).isEqualTo(new Fact(false, "the scheduler of sda ignores weights"));
        assertThat(in(LEAF).disk("253:0", "8:16").inForce())
                .as("a disk of its own")
                .isTrue();
        assertThat(in(LEAF).disk("0:41", "8:16").inForce())
                .as("no block device")
                .isFalse();
        write("sys/fs/cgroup/io.cost.qos", "8:0 enable=1 ctrl=auto");
        assertThat(in(LEAF).disk("253:0", "8:1").inForce()).isTrue();
        write("sys/block/sda/queue/scheduler", "mq-deadline [bfq] none");
        assertThat(in(LEAF).disk("253:0", "8:1").inForce()).isFalse();
        write(LEAF + "/io.bfq.weight", "default 1000");
        assertThat(in(LEAF).disk("253:0", "8:1").inForce()).isTrue();
    }

    private PriorityFacts in(String group) {
        return new PriorityFacts(root.resolve("proc"), root.resolve("sys"), root.resolve(group));
    }

    /** Fields 19 and 41 of proc_pid_stat(5). */
    private void process(String pid, int nice, int policy) throws IOException {
        write(
                "proc/" + pid + "/stat",
                "7 (a b) S" + " 5".repeat(15) + " " + nice + " 5".repeat(21) + " " + policy + " 5");
    }

    private Path device(String name, String number) throws IOException {
        write("sys/block/" + name + "/dev", number);
        Path device = root.resolve("sys/block/" + name);
        Files.createDirectories(device.resolve("slaves"));
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("sys/dev/block")).resolve(number), device);
        return device;
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }
}
