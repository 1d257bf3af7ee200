package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.browser.Tab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A week with a machine: created, typed on, broken, failed over, rolled back and cloned, mostly in Chromium, with access control. */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MachineInBrowserIT {

    private static final Duration BOOTED = Duration.ofMinutes(3);
    private static final String PERSON = "nightshift";
    private static final Path PICTURES = Path.of("target/pictures");

    /** Writes "!" to the serial line at each tick of the timer: mov dx,0x3f8; mov al,'!'; out dx,al; sti; hlt; jmp back. */
    private static final String BOOT_CODE = "baf803b021eefbf4ebfb";

    private TestCluster cluster;
    private ConsoleProcess console;
    private Browser browser;
    private ConsolePage page;
    private Path discs;
    private String image;

    @BeforeAll
    void start() throws Exception {
        Browser.orSkip();
        assumeTrue(
                Stream.of("genisoimage", "qemu-system-x86_64").allMatch(SearchPath.here()::has),
                "infra/ci/prepare installs the tools");
        image = Command.run(0, Path.of(".."), List.of("infra/ci/vm-image"))
                .lines()
                .toList()
                .getLast();
        discs = Files.setPosixFilePermissions(
                Files.createTempDirectory("holdfast-discs"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.write(discs.resolve("boot"), Arrays.copyOf(HexFormat.of().parseHex(BOOT_CODE), 2048));
        Command.run(
                0, discs, List.of("genisoimage", "-quiet", "-b", "boot", "-no-emul-boot", "-o", "tiny.iso", "boot"));
        cluster =
                TestCluster.withoutGuests("browser", Blueprint.of(3, "default").secured(true));
        cluster.keepFromOthers();
        cluster.holdfast(0, "security", "user", "add", PERSON);
        cluster.holdfast(0, "security", "user", "role", PERSON, "administrate");
        console = new ConsoleProcess(
                cluster.folder(), "--data", cluster.machines().data().toString());
        browser = Browser.start(cluster.folder().resolve("browser"));
        page = new ConsolePage(browser.newTab());
        page.tab().open(console.address());
        page.fill("#name", PERSON);
        page.fill(
                "#password",
                Files.readString(new ClusterFolder(cluster.machines().data())
                                .secrets()
                                .passwordOf(PERSON))
                        .strip());
        page.use("form button");
        page.await("#verdict");
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {browser, console, cluster}) {
            if (each != null) {
                each.close();
            }
        }
        Optional.ofNullable(discs).ifPresent(FileTree::discard);
    }

    @Test
    void aMachineIsCreatedFromADiscAndAnotherIsChecked() throws Exception {
        task(
                "create",
                "",
                "guest",
                "fresh",
                "iso",
                discs.resolve("tiny.iso").toString(),
                "memory",
                "128MiB",
                "size",
                "1TiB",
                "accelerator",
                "Emulation");
        assertThat(guest("fresh").supervised().maintenance()).isNotNull();
        page.tab().open(console.url("/view?of=serial&guest=fresh"));
        page.await("#viewer", "!!!");
        page.tab().photograph(PICTURES.resolve("machine-serial.png"));
        assertThat(task("disc", "fresh")).contains("the disc is ejected");
        assertThat(task("edit", "fresh", "key", "machine.cpus", "value", "1")).contains("at the next start");
        task("remove", "fresh");
        assertThat(task("import", "", "source", image, "guest", "checked"))
                .contains("disk becomes system.raw", "Nothing was changed");
        page.tab().open(console.url("/task?do=create"));
        page.proveAccessible("machine-create");
    }

    @Test
    void aDestroyedFileComesBackOnAnotherNode() throws Exception {
        Path key = Files.writeString(cluster.folder().resolve("key.pub"), "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 test\n");
        cluster.holdfast(
                0,
                "guest",
                "create",
                "ward",
                "--image",
                image,
                "--ssh-key",
                key.toString(),
                "--memory",
                "192MiB",
                "--cpus",
                "1",
                "--emulated",
                "--agent",
                "--forward",
                "8080=80",
                "--write",
                cluster.folder().resolve("ward.yaml").toString());
        awaitAnswering("ward", 0);
        task("edit", "ward", "key", "probe.interval", "value", "1s");
        ConsolePage screen = new ConsolePage(browser.newTab());
        screen.tab().open(console.url("/view?of=screen&guest=ward"));
        type(screen, "cp /proc/version /disk/www/chart");
        awaitFile("ward", true);
        drivesChangeWhileItRuns();
        assertThat(task("snapshot", "ward", "snapshot", "before-update")).contains("is on a, b, c");
        type(screen, "rm /disk/www/chart");
        awaitFile("ward", false);
        cluster.holdfast(0, "replicate", "now", "ward");
        cluster.await("its graphs have two samples", BOOTED, () -> graphs("ward") == 4);
        page.proveAccessible("machine-usage");

        Runner first = guest("ward").runners().getFirst();
        cluster.silenceAndKill(first.node());
        Runner second = awaitAnswering("ward", first.epoch());
        awaitFile("ward", false);
        String generation = guest("ward").generationId();
        task("roll-back", "ward");
        assertThat(awaitAnswering("ward", second.epoch()).node()).isEqualTo(second.node());
        awaitFile("ward", true);
        assertThat(guest("ward").generationId()).isNotEqualTo(generation);
        type(screen, "cat /disk/www/chart");
        cluster.await(
                "the branch is listed",
                BOOTED,
                () -> !guest("ward").replication().branches().isEmpty());
        page.tab().open(console.url("/guest?name=ward"));
        page.await("#manage", "before-update");
        page.proveAccessible("machine-page");
        screen.tab().photograph(PICTURES.resolve("machine-screen.png"));
        assertThat(cluster.events(GuestEvent.PerformAction.class))
                .extracting(GuestEvent.PerformAction::summary)
                .filteredOn(summary -> summary.startsWith("ward: " + PERSON))
                .anyMatch(summary -> summary.endsWith("opens its screen on " + first.node()))
                .anyMatch(summary -> summary.endsWith("opens its screen on " + second.node()));

        cluster.healLinks();
        cluster.start(first.node());
        aCloneHasTheFileAndItsButtonsWork(second.node());
        cluster.awaitLive(first.node());
        cluster.holdfast(0, "replay");
    }

    private void drivesChangeWhileItRuns() throws Exception {
        assertThat(cluster.holdfast(0, "guest", "add-disk", "ward", "data.raw", "10GiB"))
                .contains("data.raw is added")
                .doesNotContain("next start");
        assertThat(cluster.holdfast(
                        0, "guest", "disc", "ward", discs.resolve("tiny.iso").toString()))
                .contains("is inserted");
        cluster.holdfast(1, "guest", "disc", "ward", discs.resolve("absent.iso").toString());
        page.tab().open(console.url("/view?of=serial&guest=ward"));
        page.await("#viewer-state", "Connected");
        page.tab().pressKeys("cat /sys/bus/scsi/devices/*/model");
        page.tab().press(Tab.Key.ENTER);
        page.await("#viewer", "HARDDISK");
        page.tab().open(console.url("/view?of=log&guest=ward"));
        page.await("#log");
    }

    private void aCloneHasTheFileAndItsButtonsWork(String node) {
        cluster.holdfast(0, "guest", "clone", "ward", "before-update", "trial", "--node", node);
        cluster.holdfast(0, "guest", "start", "trial");
        awaitAnswering("trial", 0);
        awaitFile("trial", true);
        assertThat(guest("trial").spec().machine().uuid())
                .isNotEqualTo(guest("ward").spec().machine().uuid());
        // It ignores its power button until it boots again.
        Compose.answer(guest("trial").spec().address() + ":8080", "/cgi-bin/do?deaf");
        cluster.holdfast(0, "guest", "reset", "trial", "--yes");
        awaitFile("trial", true);
        cluster.await(
                "it shuts down",
                BOOTED,
                () -> !cluster.ask(new OperatorCommand.RequestAction("trial", GuestAction.POWER_BUTTON, null))
                                .accepted()
                        || cluster.events(GuestEvent.RunnerDischarged.class).stream()
                                .anyMatch(end -> end.guest().equals("trial")));
    }

    /** Sends a form with these names and values, and returns its answer. */
    private String task(String task, String guest, String... fields) throws Exception {
        page.tab().open(console.url("/task?do=" + task + "&guest=" + guest));
        page.await("#task");
        for (int i = 0; i < fields.length; i += 2) {
            page.tab().evaluate("document.forms.task.elements['%s'].value = '%s'".formatted(fields[i], fields[i + 1]));
        }
        page.fill("#task-why", "a test");
        page.use("#task button");
        String answer = page.await("#answer.ok, #answer.bad");
        assertThat(page.text("h1")).as(answer).isEqualTo("Done");
        return answer;
    }

    private void type(ConsolePage screen, String line) throws Exception {
        screen.await("#viewer[data-connected] canvas:focus");
        screen.tab().pressKeys(line);
        screen.tab().press(Tab.Key.ENTER);
    }

    private GuestState guest(String name) {
        return cluster.state().orElseThrow().guests().get(name);
    }

    private Runner awaitAnswering(String name, long afterEpoch) {
        cluster.await(
                name + " answers",
                BOOTED,
                () -> cluster.state()
                        .map(state -> state.guests().get(name))
                        .filter(known -> known.phase() instanceof GuestPhase.Running running
                                && running.answering()
                                && running.runner().epoch() > afterEpoch)
                        .isPresent());
        return guest(name).runners().getFirst();
    }

    private void awaitFile(String name, boolean isThere) {
        String address = guest(name).spec().address() + ":8080";
        cluster.await(
                "the file is there: " + isThere,
                BOOTED,
                () -> Compose.answer(address, "/").contains("A small virtual machine")
                        && Compose.answer(address, "/chart").contains("Linux version") == isThere);
    }

    private int graphs(String guest) {
        try {
            page.tab().open(console.url("/view?of=usage&guest=" + guest));
            page.await("#usage");
            return page.tab()
                    .evaluate("document.querySelectorAll('#usage path[d^=M]').length")
                    .asInt();
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }
}
