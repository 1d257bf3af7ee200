package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.read.TopicTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** A folder of guests is applied to a real cluster. Each test builds on the one before. */
@NullMarked
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplyIT {
    private static final int GUESTS = 50;
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String SLEEPER = """
            name: %s
            command: [/bin/sleep, infinity]
            port: 80
            probe: {kind: command, command: [/bin/true], interval: 10s, timeout: 10s}
            """;

    private static final String VM = """
            name: vm
            cloudInit: {image: images/small.qcow2, userData: vm-user.yaml}
            machine:
              memory: 160MiB
              accelerator: emulated
              disks: [{file: system.raw, size: 2GiB}]
              network: [{forward: {8080: 80}}]
            port: 8080
            stopGrace: 1s
            probe: {kind: http, timeout: 5s, startWithin: 3m}
            """;

    private final TestCluster cluster;
    private final Path folder;

    ApplyIT() throws IOException {
        cluster = TestCluster.withoutGuests("apply", Blueprint.of(3, "default"));
        cluster.keepFromOthers();
        folder = Files.createDirectories(cluster.folder().resolve("guests"));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void oneWrongFileAmongFiftyChangesNothing() throws IOException {
        for (int number = 1; number <= GUESTS; number++) {
            write("g" + number, number <= 2 ? "" : "requestedState: stopped");
        }
        long before = written();

        write("g37", "restart: {window: soon}");
        assertThat(apply(ExitCode.USAGE)).contains("g37.yaml:5: restart.window 'soon'", "nothing was changed");
        write("g37", "nodes: {allowed: [z]}");
        assertThat(apply(ExitCode.USAGE)).contains("g37.yaml: nodes.allowed names 'z'");
        write("g37", "requestedState: stopped");
        assertThat(apply(ExitCode.FAILED, "--check")).contains("Add g37 (", "Guests to add: 50.");

        assertThat(written()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void theGuestsAreAddedAndASecondRunDoesNothing() {
        assertThat(apply(ExitCode.OK)).contains("(50 of 50)");
        assertThat(cluster.state().orElseThrow().guests()).hasSize(GUESTS);
        long before = written();

        assertThat(apply(ExitCode.OK)).contains("There is nothing to do");
        assertThat(apply(ExitCode.OK, "--check", "-o", "json").lines())
                .hasSize(GUESTS)
                .allMatch(line -> line.contains("\"action\":\"none\""));
        assertThat(written()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void aChangeRestartsNothingStartsNoStoppedGuestAndRemovesNone() throws IOException {
        List.of("g1", "g2").forEach(this::awaitAnswering);
        long epoch = guest("g1").lastWriter().epoch();
        cluster.holdfast(ExitCode.OK, "guest", "stop", "g2");
        write("g1", "environment: {DB_PASSWORD: correct-horse}\npriority: 5");
        write("g2", "priority: 7");
        Files.delete(folder.resolve("g3.yaml"));

        assertThat(apply(ExitCode.OK))
                .contains("priority from 0 to 5", "Waits for a restart: environment", "stay as they are: g3")
                .doesNotContain("correct-horse");

        assertThat(guest("g1").lastWriter().epoch()).isEqualTo(epoch);
        assertThat(guest("g2").spec().priority()).isEqualTo(7);
        assertThat(guest("g2").isWanted()).isFalse();
        assertThat(guest("g3").removing()).isFalse();
        apply(ExitCode.OK, "--check");
    }

    @Test
    @Order(4)
    void aVmStartsFromItsImageOnTheNodeThatHasItEvenIfItIsStartedLater() throws Exception {
        assumeTrue(
                Stream.of("qemu-system-x86_64", "genisoimage").allMatch(SearchPath.here()::has),
                "infra/ci/prepare installs QEMU");
        Files.createDirectories(folder.resolve("images"));
        Command.run(0, folder, List.of("chmod", "o+x", cluster.machines().data().toString()));
        String image = Command.run(0, Path.of(".."), List.of("infra/ci/vm-image"))
                .lines()
                .toList()
                .getLast();
        Command.run(0, folder, List.of("qemu-img", "convert", "-O", "qcow2", image, "images/small.qcow2"));
        // Declared first without the section, so it is known, has never run, and has no image.
        Files.writeString(
                folder.resolve("vm.yaml"), VM.replaceFirst("cloudInit.*\n", "") + "requestedState: stopped\n");
        apply(ExitCode.OK);
        int user = (int) MachineUser.assigned(guest("vm").spec()).orElseThrow();
        Files.writeString(folder.resolve("vm.yaml"), VM + "requestedState: stopped\n");
        Files.writeString(folder.resolve("vm-user.yaml"), "packages: [nginx]\n");
        assertThat(apply(ExitCode.USAGE)).contains("vm.yaml: cloudInit.userData", "must begin with #cloud-config");
        Files.writeString(folder.resolve("vm-user.yaml"), "#cloud-config\npackages: [ngnix]\n");

        apply(ExitCode.OK, "--node", "b");
        assertThat(apply(ExitCode.OK)).contains("There is nothing to do");
        assertThat(guest("vm").spec().nodes().allowed()).containsExactly("b");
        Files.writeString(folder.resolve("vm-user.yaml"), "\uFEFF#cloud-config\r\npackages: [nginx]\r\n");
        Files.writeString(folder.resolve("vm.yaml"), VM + "requestedState: started\n");
        apply(ExitCode.OK);
        awaitAnswering("vm");

        assertThat(guest("vm").spec().nodes().allowed()).isEmpty();
        Path disc = cluster.processes().folder().node("b").volumes().resolve("vm/live/cloud-init.iso");
        if (NativeCalls.effectiveUser() == 0) {
            assertThat(Files.getAttribute(disc.resolveSibling("system.raw"), "unix:uid"))
                    .isEqualTo(user);
        }
        assertThat(Command.run(0, folder, List.of("isoinfo", "-R", "-i", disc.toString(), "-x", "/user-data")))
                .isEqualTo("#cloud-config\npackages: [nginx]\n");
        Files.delete(folder.resolve("images/small.qcow2"));
        assertThat(apply(ExitCode.OK))
                .as("the image counts only until the first start")
                .contains("There is nothing to do");
    }

    @Test
    @Order(5)
    void theNodeOfTheVmReportsWhatItUses() {
        assumeTrue(cluster.state().orElseThrow().guests().containsKey("vm"), "infra/ci/prepare installs QEMU");
        cluster.await(
                "the size of its disk is known", SOON, () -> guest("vm").disks().containsKey("system.raw"));
        String labels = "\\{guest=\"vm\",node=\"b\"} ";

        assertThat(Compose.answer(cluster.httpOf("b"), "/metrics"))
                .containsPattern("holdfast_guest_cpu_seconds_total" + labels + "[1-9]")
                .containsPattern("holdfast_guest_memory_bytes" + labels + "[1-9].*E[78]")
                .containsPattern("holdfast_guest_disk_written_bytes_total" + labels + "[1-9]")
                .contains("holdfast_guest_disk_size_bytes{disk=\"system.raw\",guest=\"vm\"} 2.147483648E9");
        cluster.proveSafety();
    }

    @Test
    @Order(6)
    void aCloudImageReplacesNeitherImportedDataNorThatOfARemovedGuest() throws Exception {
        assumeTrue(cluster.state().orElseThrow().guests().containsKey("vm"), "infra/ci/prepare installs QEMU");
        Command.run(0, folder, List.of("qemu-img", "create", "-f", "qcow2", "images/small.qcow2", "8M"));
        cluster.holdfast(
                ExitCode.OK,
                "guest",
                "import",
                folder.resolve("images/small.qcow2").toString(),
                "--name",
                "imported",
                "--node",
                "a",
                "--write",
                cluster.folder().resolve("imported.yaml").toString());
        Files.writeString(folder.resolve("imported.yaml"), VM.replace("name: vm", "name: imported"));
        cluster.holdfast(ExitCode.OK, "guest", "remove", "vm");
        cluster.await(
                "vm is forgotten",
                SOON,
                () -> !cluster.state().orElseThrow().guests().containsKey("vm"));

        assertThat(apply(ExitCode.USAGE, "--node", "a"))
                .contains("imported or restored data of imported waits on node a", "the data of a removed guest vm");
    }

    @Test
    @Order(7)
    void aGuestGetsAnAddressThatALaterFileGivesUp() throws IOException {
        Files.deleteIfExists(folder.resolve("imported.yaml"));
        Files.deleteIfExists(folder.resolve("vm.yaml"));
        String taken = guest("g5").spec().address();
        write("g4", "address: " + taken);
        assertThat(apply(ExitCode.USAGE)).contains("g4.yaml: address " + taken + ":80 belongs to guest g5");

        write("g5", "address: " + taken.replaceFirst("\\d+$", "200"));
        apply(ExitCode.OK);

        assertThat(guest("g4").spec().address()).isEqualTo(taken);
    }

    private String apply(int expected, String... options) {
        return cluster.holdfast(
                expected,
                Stream.concat(Stream.of("apply", folder.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private void write(String guest, String more) throws IOException {
        Files.writeString(folder.resolve(guest + ".yaml"), SLEEPER.formatted(guest) + more + "\n");
    }

    /** How many records people have written so far. */
    private long written() {
        AtomicLong count = new AtomicLong();
        try (TopicTail tail = cluster.access()
                .tail(TopicCatalogue.GUEST_SPECS, TopicCatalogue.OPERATOR_COMMANDS)
                .fromBeginning()) {
            tail.readToEnd(_ -> count.incrementAndGet());
        }
        return count.get();
    }

    private GuestState guest(String name) {
        return Objects.requireNonNull(cluster.state().orElseThrow().guests().get(name));
    }

    private void awaitAnswering(String name) {
        cluster.await(
                name + " answers",
                SOON,
                () -> guest(name).phase() instanceof GuestPhase.Running running && running.answering());
    }
}
