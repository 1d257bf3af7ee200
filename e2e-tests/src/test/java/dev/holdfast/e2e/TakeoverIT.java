package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two of three hosts lose their power for long, and the last one takes over as docs/takeover.md says. */
@NeedsMachines
@NullMarked
class TakeoverIT {

    private static final String TAKEOVER = "holdfast takeover --others-are-off";

    private LabHosts hosts;
    private LabMachines lab;

    @BeforeEach
    void installHosts() throws IOException {
        hosts = new LabHosts();
        lab = hosts.lab();
        hosts.install();
    }

    @AfterEach
    void removeHosts() throws IOException {
        hosts.close();
    }

    @Test
    @Tag("long")
    void theLastHostTakesOverAndTheOldOnesStartNothing() {
        LabGuest guest = replicatedWebServer();

        hosts.cutPower("a");
        assertThat(lab.start("c", TAKEOVER).await(1)).contains("node b answers");
        hosts.cutPower("b");
        assertThat(lab.start("c", "holdfast takeover").await(1)).contains("--others-are-off", "Nothing was changed");
        hosts.cutAt("making a new log", "c", lab.start("c", TAKEOVER));
        lab.run("c", TAKEOVER);

        assertThat(guest.read()).isEqualTo("kept");
        assertOldHostsStayDown();
        assertThat(lab.start("a", TAKEOVER).await(1)).contains("node c took this cluster over");
    }

    @Test
    @Tag("release")
    void onDirectories() throws Exception {
        followTheManual("");
    }

    @Test
    @Tag("release")
    void onZfs() throws Exception {
        hosts.makePools();
        followTheManual("--dataset tank/holdfast");
    }

    @Test
    @Tag("release")
    void withAPowerCutAtEachStepOnDirectories() throws Exception {
        cutEachStep("");
    }

    @Test
    @Tag("release")
    void withAPowerCutAtEachStepOnZfs() throws Exception {
        hosts.makePools();
        cutEachStep("--dataset tank/holdfast");
    }

    @Test
    @Tag("release")
    void aTakeoverThatIsGivenUpLeavesTheOldClusterAlone() {
        lab.pair("a", "holdfast create clinic --profile fast", "", "b", "c");
        LabGuest guest = new LabGuest(lab);
        guest.add();
        hosts.cutPower("a", "b");
        hosts.cutAt("starting node c", "c", lab.start("c", TAKEOVER));

        lab.on("a");
        lab.on("b");
        hosts.awaitStatus("a", "^web +running +a +[0-9]+ +yes");
        guest.write("newer");

        assertThat(lab.start("c", TAKEOVER).await(1)).contains("node a answers");
        assertThat(guest.read()).isEqualTo("newer");
        lab.run("a", "test ! -e /var/lib/holdfast/a/machine/takeover-notices");
    }

    @Test
    @Tag("release")
    void anInterruptedTakeoverIsNotTakenForAnEmptyCluster() {
        LabGuest guest = replicatedWebServer();
        lab.write("c", "web.yaml", "name: web\ncommand: [sleep, infinity]\nport: 80\nprobe: {kind: tcp}\n");
        hosts.cutPower("a", "b");
        hosts.cutAt("joined as", "c", lab.start("c", TAKEOVER));
        // Whether that cut came before the notice was served is a matter of chance, so both cases are made by hand.
        String notices = "/var/lib/holdfast/c/machine/takeover-notices";
        lab.run("c", "rm -rf " + notices);
        for (String command : List.of("status", "guest add web.yaml")) {
            assertThat(lab.start("c", "holdfast " + command).await(3)).contains("Run 'holdfast takeover' again");
        }

        lab.run(
                "c",
                "cd /var/lib/holdfast/c/takeover; install -D notice %s/$(sed -n s/^cluster=//p notice)"
                        .formatted(notices));
        hosts.awaitStatus("c", "^c +live");
        lab.run("c", "holdfast guest add web.yaml");
        assertThat(lab.start("c", TAKEOVER).await(1)).contains("web: it was added by hand");
        lab.run("c", "holdfast guest remove web; while holdfast guest show web; do sleep 1; done");
        lab.run("c", TAKEOVER);
        assertThat(guest.read()).isEqualTo("kept");

        // A new host serves the notice too, because it may replace c one day.
        lab.wipe("b");
        lab.on("b");
        lab.install(LabMachines.PACKAGE, "b");
        lab.pair("c", "holdfast invite", "", "b");
        assertThat(lab.run("b", "cat /var/lib/holdfast/b/machine/takeover-notices/*"))
                .isEqualTo(lab.run("c", "cat " + notices + "/*"));
    }

    private LabGuest replicatedWebServer() {
        lab.pair("a", "holdfast create clinic --profile fast", "", "b", "c");
        LabGuest guest = new LabGuest(lab);
        guest.add();
        guest.write("kept");
        guest.replicate("a");
        return guest;
    }

    private ClinicGuests clinic(String options) throws Exception {
        new LabDatabase(lab).makeBridges();
        lab.pair("a", "holdfast create clinic " + options, "", "b", "c");
        ClinicGuests guests = new ClinicGuests(lab);
        guests.add();
        hosts.awaitStatus("a", "^db .*c in sync");
        lab.run("a", "holdfast guest snapshot records before-fire");
        // Rows after the newest replica show that the stated time is true.
        lab.run("a", "holdfast replicate now shop && sleep 5");
        return guests;
    }

    private void followTheManual(String options) throws Exception {
        ClinicGuests guests = clinic(options);
        hosts.cutPower("a", "b");
        Instant loss = Instant.now();

        type("takeover --check");
        String check = lab.run("c", "holdfast takeover --check -o json");
        Instant typed = Instant.now();
        type("takeover --why");
        guests.awaitRows();
        Duration took = Duration.between(typed, Instant.now());
        System.out.printf("FIGURE all guests took rows %d s after the command%n", took.toSeconds());
        assertThat(took).isLessThan(Duration.ofMinutes(3));
        guests.assertHoldDataOf(check, loss);

        assertOldHostsStayDown();
        guests.assertSessionOutlives(() -> {
            lab.pair("c", "holdfast invite", "--keep-volumes", "a");
            lab.pair("c", "holdfast invite", "--keep-volumes", "b");
        });
        assertOldDataIsKept();
        pullTheSurvivor(guests);
        assertForgedNoticeIsIgnored();
    }

    private void cutEachStep(String options) throws Exception {
        ClinicGuests guests = clinic(options);
        hosts.cutPower("a", "b");
        Instant loss = Instant.now();
        String check = lab.run("c", "holdfast takeover --check -o json");

        for (String step : List.of(
                "stopping node c",
                "preparing the volume of db",
                "preparing the volume of shop",
                "making a new log",
                "starting node c",
                "brokers ready",
                "joined as")) {
            hosts.cutAt(step, "c", lab.start("c", TAKEOVER));
        }
        hosts.cutAt("goes on with", "c", lab.start("c", TAKEOVER));
        lab.run("c", TAKEOVER);

        guests.awaitRows();
        guests.assertHoldDataOf(check, loss);
        assertThat(lab.run("c", "holdfast guest snapshots records")).contains("before-fire");
        hosts.assertAudited("c");
    }

    /** Types the manual's command at a terminal, and compares what it prints. */
    private void type(String words) throws IOException {
        Transcript.Entry entry = Transcript.block("takeover.md", words).getFirst();
        String printed = lab.run(entry.machine(), "echo off | script -qec '" + entry.command() + "' /dev/null");
        assertThat(entry.isShownBy(printed))
                .as("the page shows:%n%s", entry.shown())
                .isTrue();
    }

    private void assertOldHostsStayDown() {
        List<String> old = List.of("a", "b");
        List<String> starts = old.stream().map(this::startsOn).toList();
        old.forEach(lab::on);
        for (String host : old) {
            lab.run(
                    host,
                    "until curl -s http://%s:19095/health | grep 'took this cluster over'; do sleep 1; done"
                            .formatted(LabMachines.address(host)));
            assertThat(lab.start(host, "holdfast status").await(3))
                    .contains("node c took this cluster over", "--keep-volumes");
            assertThat(lab.run(host, "ss -Htln")).as("ports of a broker").doesNotContain(":19092", ":19093");
        }
        assertThat(old.stream().map(this::startsOn)).isEqualTo(starts);
    }

    /** Read from its disk, also while it is off. */
    private String startsOn(String host) {
        return hosts.linesOfLog(host, "StartGuest");
    }

    private void assertOldDataIsKept() {
        hosts.awaitStatus("c", "3 of 3 voters live");
        lab.run("c", "until holdfast replicas --divergent | grep -E '^shop +b +before-takeover'; do sleep 2; done");
        assertThat(lab.run("c", "holdfast replicas --divergent")).containsPattern("records +a +before-takeover");
        assertThat(lab.run("c", "holdfast guest snapshots records")).contains("before-fire");
    }

    private void pullTheSurvivor(ClinicGuests guests) {
        hosts.awaitStatus("c", "^db .*[ab] in sync");
        lab.run("c", "for guest in shop records; do until holdfast replicate now $guest; do sleep 2; done; done");
        hosts.cutPower("c");
        guests.awaitRows();
        hosts.assertAudited("a");
    }

    /** Somebody at the address of the silent voter serves its true notice, with the id of the present cluster in it. */
    private void assertForgedNoticeIsIgnored() {
        String id = lab.run("a", "sed -n 's/^clusterId: *//p' /var/lib/holdfast/cluster.yaml | tr -d \\\"\\'")
                .strip();
        String notice = lab.run("a", "cat /var/lib/holdfast/a/machine/takeover-notices/*")
                .replaceFirst("cluster=.*", "cluster=" + id);
        lab.wipe("c");
        lab.on("c");
        lab.run("c", "mkdir takeover; systemd-run python3 -m http.server -d /root 19095");
        lab.write("c", "takeover/" + id, notice);
        for (String host : List.of("a", "b")) {
            lab.run(
                    host,
                    "until grep 'A notice of a takeover .* is ignored' /var/lib/holdfast/*/logs/node.log; do sleep 1; done");
        }
        assertThat(lab.start("a", "holdfast status").awaitOutput("\\d of 3 voters live"))
                .startsWith("2");
    }
}
