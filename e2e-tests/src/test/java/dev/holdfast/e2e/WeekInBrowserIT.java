package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.IsoAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.messaging.security.Sha256;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.browser.Browser;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A week's work in Chromium, with access control. A host's reboot only leaves a file, and the test restarts its node. */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WeekInBrowserIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String PERSON = "nightshift";
    private static final String GUEST = "/guest?name=erp";
    private static final String IMAGE = "Tiny_installer_1.iso";

    /** Enables the power button of ACPI, sleeps until its status shows, and switches the machine off. */
    private static final String BOOT_CODE = "ba0206b80001effb" + "f4ba0006edf6c40174f6" + "ba0406b80020eff4";

    private TestCluster cluster;
    private ConsoleProcess console;
    private Browser browser;
    private ConsolePage page;
    private Path iso;
    private Path images;

    @BeforeAll
    void start() throws Exception {
        Browser.orSkip();
        assumeTrue(
                Stream.of("genisoimage", "qemu-system-x86_64", "unshare").allMatch(SearchPath.here()::has),
                "infra/ci/prepare installs the tools");
        assumeTrue(
                NativeCalls.effectiveUser() == 0,
                "a node gets a disk of its own in a mount namespace, which needs root");
        TestTarget vault = TestTarget.create();
        cluster = TestCluster.withoutGuests("week", Blueprint.of(3, "default").secured(true));
        cluster.keepFromOthers();
        console = new ConsoleProcess(cluster.folder(), "--data", data().toString());
        browser = Browser.start(cluster.folder().resolve("browser"));
        images = data().resolve(IsoImage.FOLDER);
        iso = bootableImage();
        for (String node : NODES) {
            AtomicFile.replace(
                    cluster.processes().folder().node(node).hostYaml(), "reboot: touch '" + mark(node) + "'\n");
        }
        cluster.holdfast(
                0,
                "backup",
                "target",
                "set",
                vault.writeFile(cluster.folder().resolve("vault.yaml")).toString());
        cluster.holdfast(0, "security", "user", "add", PERSON, "--role", "administrate");
        page = new ConsolePage(browser.newTab());
        page.tab().open(console.address());
        page.fill("#name", PERSON);
        page.fill(
                "#password",
                Files.readString(new ClusterFolder(data()).secrets().passwordOf(PERSON))
                        .strip());
        page.use("form button");
        page.await("#work", "armed");
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {browser, console, cluster}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    void aMachineIsInstalledGrownMovedAndRestoredAndTheHostsAreRebooted() throws Exception {
        uploadAnImage();
        disarmAndBalance();
        createAMachine();
        giveItMemoryAndAMirror();
        moveIt();
        restoreItsBackupBesideIt();
        rebootTheHosts();
        copyTheImageAndDeleteIt();
        cluster.holdfast(0, "replay");
    }

    private void uploadAnImage() throws Exception {
        open("/guests", "a[href='/isos']");
        Path large = cluster.folder().resolve("large.iso");
        try (RandomAccessFile sparse = new RandomAccessFile(large.toFile(), "rw")) {
            sparse.setLength(2L << 30);
        }
        upload(large);
        page.await("#upload-sent", "of 2048 MiB");
        page.photograph("week-uploading");
        assertThat(images.toFile().list()).isNotEmpty().allMatch(name -> name.endsWith(".part"));
        page.use("#upload-cancel");
        cluster.await(
                "a cut upload leaves nothing", PATIENCE, () -> images.toFile().list().length == 0);

        assertThat(upload(iso).await("#upload-result:is(.ok, .warn, .bad)"))
                .isEqualTo(IMAGE + " is stored on a, b, c. Its SHA-256 is " + Sha256.hex(Files.readAllBytes(iso)));
        page.await("#iso-list", "on a, b, c");
        page.photograph("week-uploaded");
        page.proveAccessible("week-isos");
        assertThat(images.resolve(IMAGE)).hasSameBinaryContentAs(iso);
        assertThat(cluster.events(ClusterEvent.IsoOrdered.class))
                .allMatch(order -> order.who().startsWith(PERSON + " (proven"));
        upload(iso).await("#upload-result.bad", "already");
    }

    private void disarmAndBalance() throws Exception {
        open("/", "#work a[href$='do=disarm']");
        assertThat(send("disarm")).contains("DISARMED for 2 h");
        page.use(".buttons .primary");
        page.await("#work", "DISARMED");
        page.photograph("week-disarmed");
        page.use("#work a[href$='do=arm']");
        assertThat(send("arm")).contains("the cluster is armed");

        open("/", "#work a[href$='do=balance']");
        page.await("#notes", "Balancing is off");
        page.fill("#task-threshold", "40 %");
        send("balance");
        assertThat(state().plans().balancing().policy().threshold()).isEqualTo(40);
        open("/", "#work a[href$='do=end-balancing']");
        send("end-balancing");
    }

    private void createAMachine() throws Exception {
        open("/isos", "a[href$='do=create']");
        page.fill("#task-guest", "erp");
        page.fill("#task-memory", "64MiB");
        page.fill("#task-cpus", "1");
        page.fill("#task-size", "32MiB");
        page.tab().evaluate("document.forms.task.elements.accelerator.value = 'Emulation'");
        send("create");
        // In the place of an installation, after which it would answer.
        cluster.holdfast(
                0,
                "guest",
                "set",
                "erp",
                "probe.kind=command",
                "probe.command=[/bin/true]",
                "stopGrace=1s",
                "replication.interval=5s",
                "backup.to=vault",
                "backup.prove=none");
        awaitErp("answers", GuestFindings::answers);
        assertThat(qemu().info().commandLine().orElseThrow())
                .contains(images.resolve(IMAGE).toString());
        assertThat(cluster.ask(new OperatorCommand.RequestIso("a", IsoAction.DELETE, IMAGE, 1, "0".repeat(64)))
                        .text())
                .contains("is in the drive of erp");
        open(GUEST, "#manage a[href*='do=disc&']");
        assertThat(send("disc")).contains("the disc is ejected");
    }

    private void giveItMemoryAndAMirror() throws Exception {
        open(GUEST, "#manage a[href*='do=edit']");
        page.fill("[name='machine.memory']", "96MiB");
        page.tab().evaluate("document.forms.task.elements['replication.mode'].value = 'synchronous'");
        assertThat(send("edit")).contains("machine.memory", "next start");
        act("stop");
        awaitErp("has stopped", erp -> erp.runners().isEmpty());
        act("start");
        awaitErp(
                "is mirrored",
                erp -> GuestFindings.answers(erp) && erp.completeMirror().isPresent());
        assertThat(qemu().info().commandLine().orElseThrow()).containsPattern("-m (96M|98312k)");
    }

    private void moveIt() throws Exception {
        GuestState before = state().guests().get("erp");
        String to = before.completeMirror().orElseThrow().node();
        page.tab().open(console.url("/node?name=" + to));
        page.await("#capacity [data-loss=" + before.lastWriter().node() + "]", "takes erp");
        page.photograph("week-node");
        open(GUEST, "#subject a[href*='do=switch-over&']");
        page.await("#act");
        page.tab().evaluate("document.querySelector('#act [name=choice][value^=" + to + "]').checked = true");
        confirm("move");
        awaitErp(
                "has moved",
                erp -> erp.lastWriter().node().equals(to)
                        && erp.move() == null
                        && erp.completeMirror().isPresent());
        page.tab().open(console.url("/node?name=" + to));
        page.await("#capacity [data-resource=Memory]", "96 MiB");
        page.proveAccessible("week-capacity");
    }

    private void restoreItsBackupBesideIt() throws Exception {
        awaitErp("has a backup", erp -> erp.backupsOrNone().newest().isPresent());
        page.tab().open(console.url(GUEST));
        page.await("#backups a[href*='do=restore&']");
        page.photograph("week-guest");
        page.use("#backups a[href*='do=restore&']");
        assertThat(send("restore")).contains("erp-restored is added");
        page.use(".buttons .primary");
        page.await("#subject", "erp-restored");
        assertThat(state().guests().get("erp-restored").requested()).isEqualTo(RequestedState.STOPPED);
    }

    private void rebootTheHosts() throws Exception {
        open("/", "#work a[href$='do=reboot']");
        submit("reboot");
        ConsolePage overview = new ConsolePage(browser.newTab());
        overview.tab().open(console.url("/"));
        for (String node : NODES) {
            cluster.await(node + " reboots", PATIENCE, () -> Files.exists(mark(node)));
            overview.await("#work", node + " reboots");
            if (node.equals("b")) {
                overview.photograph("week-rebooting");
            }
            cluster.processes().stopNode(node, PATIENCE);
            // So that its next start is a boot.
            cluster.kill(node);
            if (node.equals("c")) {
                startWithoutImages(node);
            } else {
                cluster.start(node);
            }
        }
        assertThat(answer("reboot")).contains("all hosts are rebooted");
        assertThat(cluster.events(NodeEvent.NodeFenced.class)).isEmpty();
    }

    /** The nodes of one host share their folder of images. */
    private void startWithoutImages(String node) throws Exception {
        Command.run(
                0,
                Path.of(".."),
                List.of(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        "mount --bind \"$0\" \"$1\" && HOLDFAST_NO_BUILD=1 ./holdfast node start \"$2\" --no-wait --data \"$3\"",
                        Files.createDirectory(ownImages()).toString(),
                        images.toString(),
                        node,
                        data().toString()));
    }

    private void copyTheImageAndDeleteIt() throws Exception {
        page.tab().open(console.url("/isos"));
        page.await("#iso-list", "Missing on c");
        page.photograph("week-missing");
        page.use("#iso-list a[href*='do=copy-iso']");
        assertThat(send("copy-iso")).contains(IMAGE + " is stored on c");
        assertThat(ownImages().resolve(IMAGE)).hasSameBinaryContentAs(iso);

        // Its backup may be from before the disc was ejected, and an image in a drive cannot be deleted.
        open("/guest?name=erp-restored", "#manage a[href*='do=remove&']");
        send("remove");
        open("/isos", "#iso-list a[href*='do=delete-iso']");
        assertThat(send("delete-iso")).contains("is deleted on a, b, c");
        assertThat(List.of(images, ownImages()))
                .allSatisfy(folder -> assertThat(folder).isEmptyDirectory());
    }

    private ConsolePage upload(Path file) throws Exception {
        page.await("#upload-start:enabled");
        page.tab().chooseFile("#upload-file", file);
        page.use("#upload-start");
        return page;
    }

    private void open(String path, String link) throws Exception {
        page.tab().open(console.url(path));
        page.use(link);
    }

    private void act(String word) throws Exception {
        open(GUEST, "#subject a[href*='do=" + word + "&']");
        confirm(word);
    }

    private void confirm(String picture) throws Exception {
        page.fill("#act-why", "the week's work");
        page.photograph("week-" + picture);
        page.use("#act button");
        assertThat(page.await(".act:has(#answer):not(:has(progress))")).contains("Accepted");
    }

    /** Sends the form of a task, and returns its answer. */
    private String send(String picture) throws Exception {
        submit(picture);
        return answer(picture);
    }

    private void submit(String picture) throws Exception {
        page.fill("#task-why", "the week's work");
        page.photograph("week-" + picture);
        page.use("#task button");
    }

    private String answer(String picture) throws Exception {
        String answer = page.await("#answer.ok, #answer.bad, .act-error");
        page.photograph("week-" + picture + "-answer");
        assertThat(page.text("h1")).as(answer).isEqualTo("Done");
        return answer;
    }

    /** Its random bytes cannot be compressed, and their number is no multiple of a piece. */
    private Path bootableImage() throws Exception {
        Path files = Files.createDirectory(cluster.folder().resolve("disc"));
        Files.write(files.resolve("boot"), Arrays.copyOf(HexFormat.of().parseHex(BOOT_CODE), 2048));
        byte[] filling = new byte[20_000_000];
        new Random(1).nextBytes(filling);
        Files.write(files.resolve("filling"), filling);
        Path image = cluster.folder().resolve("Tiny installer (1).iso");
        Command.run(
                0, files, List.of("genisoimage", "-quiet", "-b", "boot", "-no-emul-boot", "-o", image.toString(), "."));
        return image;
    }

    private ProcessHandle qemu() {
        return cluster.guestProcesses(state().guests().get("erp").lastWriter().node()).stream()
                .flatMap(process -> ProcessHandle.of(process.pid()).stream())
                .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                .findFirst()
                .orElseThrow();
    }

    private void awaitErp(String what, Predicate<GuestState> holds) {
        cluster.await(
                "erp " + what,
                PATIENCE,
                () -> cluster.state()
                        .map(state -> state.guests().get("erp"))
                        .filter(holds)
                        .isPresent());
    }

    private ClusterState state() {
        return cluster.state().orElseThrow();
    }

    private Path data() {
        return cluster.machines().data();
    }

    private Path ownImages() {
        return cluster.folder().resolve("images-of-c");
    }

    private Path mark(String node) {
        return cluster.folder().resolve(node + "-goes-down");
    }
}
