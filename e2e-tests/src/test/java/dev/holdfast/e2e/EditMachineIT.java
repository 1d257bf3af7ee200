package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine is edited, mirrored and migrated in Chromium, without access control. It has no system, and its probe always passes. */
@Tag("long")
class EditMachineIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String PAGE = "/guest?name=ward";
    private static final String MACHINE = """
            name: ward
            port: 8080
            environment: {LICENCE: s3cret-licence}
            machine:
              memory: 64MiB
              accelerator: emulated
              disks: [{file: system.raw, size: 16MiB}]
              network: [{forward: {8080: 80}}]
            probe: {kind: command, command: [/bin/true]}
            replication: {interval: 5s}
            """;

    private TestCluster cluster;
    private ConsoleProcess console;
    private ConsolePage page;

    @Test
    void aMachineGetsMemoryAndAMirrorAndMovesWithoutAnOutage() throws Exception {
        Browser.orSkip();
        assumeTrue(SearchPath.here().has("qemu-system-x86_64"), "infra/ci/prepare installs QEMU");
        try (TestCluster nodes = TestCluster.withoutGuests("ward", Blueprint.of(3, "default"));
                ConsoleProcess process = new ConsoleProcess(
                        nodes.folder(), "--data", nodes.machines().data().toString());
                Browser browser = Browser.start(nodes.folder().resolve("browser"))) {
            cluster = nodes;
            console = process;
            page = new ConsolePage(browser.newTab());
            cluster.keepFromOthers();
            Path file = Files.writeString(cluster.folder().resolve("ward.yaml"), MACHINE);
            cluster.holdfast(0, "guest", "add", file.toString());
            cluster.awaitAnswering();
            page.tab().open(console.address());
            page.await("#verdict");

            aRefusedFormKeepsWhatWasTyped();
            aMirrorIsShown();
            aLiveMigrationIsNoOutage();
            memoryWaitsAndOtherChangesStay();
            cluster.holdfast(0, "replay");
        }
    }

    private void aRefusedFormKeepsWhatWasTyped() throws Exception {
        page.tab().open(console.url(PAGE));
        page.use("#manage a[href*='do=edit']");
        page.await("#task");
        assertThat(value("machine.memory")).isEqualTo("64MiB");
        assertThat(value("environment")).isEqualTo("LICENCE=(masked)");
        page.proveAccessible("edit");

        save("who", "nightshift", "replication.mode", "synchronous", "machine.disks.0.size", "big");
        page.await("#problems", "machine.disks.0.size 'big' must");
        assertThat(value("replication.mode")).isEqualTo("synchronous");
        page.proveAccessible("edit-refused");

        save("machine.disks.0.size", "16MiB", "nodes.allowed", "a, z");
        page.await("#answer.bad", "nodes.allowed names 'z'");
        page.use("#again");
        page.await("#task");
        assertThat(value("nodes.allowed")).isEqualTo("a, z");

        save("nodes.allowed", "");
        assertThat(page.await("#answer.ok"))
                .contains("replication.mode from snapshots to synchronous", "Nothing of it needs a restart");
    }

    private void aMirrorIsShown() throws Exception {
        page.tab().open(console.url(PAGE));
        page.await("#copies .mirror", "has every write");
        assertThat(page.text("#specification")).contains("may lose nothing");
        page.proveAccessible("edit-mirrored");
    }

    private void aLiveMigrationIsNoOutage() throws Exception {
        String from = cluster.owner();
        console.kill();
        console.start();
        page.tab().open(console.address());
        page.await("#verdict");
        page.tab().open(console.url(PAGE));
        page.use("#subject a[href*='do=switch-over&']:not(.danger)");
        page.await("#act button:not(.danger)");
        assertThat(value("who")).as("the name, after a restart of the console").isEqualTo("nightshift");
        page.choose("#act input[name=choice]");
        page.fill("#act-why", "a new fan");
        page.use("#act button");
        page.await("#answer.ok");
        cluster.awaitAnsweringElsewhere(from);
        cluster.await(
                "the migration has ended",
                PATIENCE,
                () -> cluster.guest().orElseThrow().openMigration().isEmpty());

        page.tab().open(console.url(PAGE));
        page.await("#event-list", "after its live migration, without an outage");
        page.await("#outages", "no finished outage");
        assertThat(page.text("#subject")).doesNotContain("last outage");
        assertThat(cluster.holdfast(0, "receipt", "ward"))
                .contains("live migration from " + from, "outage        none");
    }

    private void memoryWaitsAndOtherChangesStay() throws Exception {
        page.tab().open(console.url("/task?do=edit&keys=all&guest=ward"));
        cluster.holdfast(0, "guest", "set", "ward", "priority=5", "machine.memory=96MiB");
        page.await("#task");
        save("machine.memory", "128MiB", "environment", "LICENCE=(masked)\\nKEY=s3cret-key");
        page.await("#problems", "machine.memory was changed by somebody else, and is '96MiB' now");
        save();
        assertThat(page.await("#answer.ok")).contains("Takes effect at the next start: machine.memory, environment");

        page.tab().open(console.url("/task?do=edit&guest=ward"));
        page.await("#task");
        save("key", "machine.cpus", "value", "2");
        page.await("#answer.ok", "machine.cpus is changed");

        GuestSpec spec = cluster.guest().orElseThrow().spec();
        assertThat(spec.priority()).isEqualTo(5);
        assertThat(spec.environment()).isEqualTo(Map.of("LICENCE", "s3cret-licence", "KEY", "s3cret-key"));
        assertThat(cluster.holdfast(0, "events"))
                .contains("ward changed: machine.memory from 64MiB to 96MiB; priority from 0 to 5")
                .contains("ward changed: machine.memory from 96MiB to 128MiB; environment.KEY set")
                .doesNotContain("s3cret");
        page.tab().open(console.url("/events"));
        page.await("#event-list", "machine.cpus from 1 to 2");
        page.tab().photograph(Path.of("target/pictures/edit-events.png"));
    }

    private String value(String name) throws Exception {
        return page.tab()
                .evaluate("document.querySelector('main form').elements['%s'].value".formatted(name))
                .asText();
    }

    /** Sends the form with these names and values. */
    private void save(String... fields) throws Exception {
        for (int i = 0; i < fields.length; i += 2) {
            page.tab().evaluate("document.forms.task.elements['%s'].value = '%s'".formatted(fields[i], fields[i + 1]));
        }
        page.tab().evaluate("document.forms.task.requestSubmit()");
    }
}
