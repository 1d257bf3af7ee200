package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where cgroup v2 is, in the lines of /proc/self/mountinfo and /proc/self/cgroup of different machines. */
class ControlGroupTest {

    private static final String OLD = "32 31 0:29 / /sys/fs/cgroup/cpu rw,relatime shared:9 - cgroup cgroup rw,cpu";

    @Test
    void aMachineWithVersionTwoAloneHasItInTheUsualPlace() {
        assertThat(ControlGroup.find(
                        List.of("25 22 0:23 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate"),
                        List.of("0::/system.slice/holdfast@a.service")))
                .contains(Path.of("/sys/fs/cgroup/system.slice/holdfast@a.service"));
    }

    @Test
    void aMachineWithBothHasItBesideTheFirst() {
        assertThat(ControlGroup.find(
                        List.of(OLD, "41 31 0:38 / /sys/fs/cgroup/unified rw,relatime - cgroup2 cgroup2 rw"),
                        List.of("4:memory:/a", "0::/")))
                .contains(Path.of("/sys/fs/cgroup/unified"));
    }

    @Test
    void aContainerSeesItsPartOnly() {
        List<String> mounts = List.of("41 31 0:38 /docker/4711 /sys/fs/cgroup ro - cgroup2 cgroup rw");

        assertThat(ControlGroup.find(mounts, List.of("0::/docker/4711/x"))).contains(Path.of("/sys/fs/cgroup/x"));
        assertThat(ControlGroup.find(mounts, List.of("0::/elsewhere"))).isEmpty();
    }

    @Test
    void onlyTheLeafOfTheNodeIsFavoured(@TempDir Path unit) throws IOException {
        Path leaf = Files.createDirectory(unit.resolve("holdfast.node"));
        for (String file : List.of("cpu.weight", "io.weight", "memory.min")) {
            Files.createFile(unit.resolve(file));
            Files.createFile(leaf.resolve(file));
        }

        assertThat(new ControlGroup(unit).favour()).isEmpty();
        assertThat(new ControlGroup(leaf).favour()).contains(new ControlGroup(unit.resolve("holdfast.programs")));

        assertThat(unit.resolve("cpu.weight")).isEmptyFile();
        assertThat(leaf.resolve("cpu.weight")).hasContent("1000");
        assertThat(leaf.resolve("io.weight")).hasContent("1000");
        assertThat(leaf.resolve("memory.min")).hasContent("536870912");
    }

    @Test
    void aMachineWithVersionOneAloneHasNone() {
        assertThat(ControlGroup.find(List.of(OLD), List.of("4:memory:/"))).isEmpty();
    }
}
