package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.e2e.Transcript.Entry;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.local.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/first-vm.md on three bare hosts. The page's last section names all that is done otherwise here. */
@Tag("release")
@NeedsMachines
class FirstVmIT {

    private static final String NOT_RUN = "timedatectl|ls /dev/kvm|apt update|wget .*";
    private static final String SMALL_AND_EMULATED = "--emulated --cpus 1 --memory 1GiB --size 1GiB";

    private LabMachines lab;
    private PageReader reader;

    @AfterEach
    void removeMachines() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    void thePageLeadsToAMirroredVmThatKeepsItsFileThroughAMigrationAndAPulledPlug(@TempDir Path downloads)
            throws Exception {
        switchOn("");
        addIfupdown(downloads);
        followPage();
    }

    @Test
    void onDebian13TheVmAlsoOutlivesTheCareOfItsHost() throws Exception {
        switchOn("infra/ci/debian-13");
        assertThat(lab.run("a", "cat /etc/debian_version")).startsWith("13.");
        followPage();
        awaitMirror();
        String before = bootId();
        String owner = lab.run("a", "holdfast guest list -o tsv | awk '$1 == \"shop\" { print $3 }'")
                .strip();

        reloadNetwork(owner);
        assertThat(bootId()).as("after the reloads of the network").isEqualTo(before);

        lab.run(owner, "apt install -y --reinstall ./holdfast_amd64.deb && systemctl reload holdfast@" + owner);
        awaitMirror();
        assertThat(bootId()).as("after an update of the package").isEqualTo(before);

        reboot(owner);
        awaitMirror();
        assertThat(bootId()).as("after a reboot of its host").isEqualTo(before);
        lab.run("a", "holdfast audit && holdfast replay");
    }

    private void reloadNetwork(String owner) {
        lab.run(owner, "systemctl restart networking");
        await("holdfast events | grep 'had left the bridge br0, and was put back'");
        lab.run(owner, "ifdown br0");
        await("holdfast status | grep 'the bridge br0 is missing'");
        assertThat(lab.succeeds("a", "holdfast status | grep 'All is well'")).isFalse();
        lab.run(owner, "ifup br0");
        await("! holdfast status | grep disconnected");
    }

    /** The machine's systemd may not reboot the kernel, so it ends. */
    private void reboot(String host) {
        lab.run(host, "systemctl --no-block reboot");
        assertThat(Waiting.until(() -> lab.pids(host).isEmpty(), Duration.ofMinutes(5), Duration.ofSeconds(1)))
                .as("it shuts down")
                .isTrue();
        lab.off(host);
        boot(host);
        assertThat(lab.run(
                        host,
                        "journalctl --boot -1 -o cat _PID=1 | grep -E '^Stopp.* (holdfast@|systemd-user-sessions)'"))
                .as("logins for replication over ssh work until the guests have left")
                .containsSubsequence("Stopped holdfast@", "Stopping systemd-user-sessions");
    }

    /** The lab gives eth1 an address at each boot, whose route would lead past the bridge. */
    private void boot(String host) {
        lab.on(host);
        lab.run(host, "ip address flush dev eth1; systemctl is-system-running --wait; true");
    }

    private void awaitMirror() {
        await(
                "holdfast status > status; grep '3 of 3 voters live' status && grep -E '^shop +running .* yes .*in sync' status");
    }

    private void await(String condition) {
        lab.run("a", "until " + condition + "; do sleep 2; done");
    }

    /** @param recipe the script that makes their root file system; empty for that of this host */
    private void switchOn(String recipe) throws Exception {
        assumeTrue(SearchPath.here().has("mmdebstrap"), "infra/ci/prepare installs it");
        String root = recipe.isEmpty()
                ? ""
                : Command.run(0, Path.of(".."), List.of(recipe)).strip();
        lab = new LabMachines(root, List.of("a", "b", "c", "client"));
        reader = new PageReader(lab);
    }

    private void followPage() throws Exception {
        String page = Files.readString(Path.of("..", "docs", "first-vm.md"));
        assertThat(page).as("what the page admits").contains(SMALL_AND_EMULATED);
        reader.prepareBareHosts();
        // Debian's installer leaves a second card without an address.
        LabMachines.VOTERS.forEach(host -> lab.run(host, "ip address flush dev eth1"));
        prepareImageAndClient();

        for (List<Entry> block : Transcript.of(page)) {
            if (PageReader.isForThreeTerminals(block)) {
                reader.runTogether(block);
            } else {
                block.stream()
                        .filter(entry -> !entry.command().matches(NOT_RUN))
                        .forEach(this::follow);
            }
        }

        assertThat(lab.run("c", "holdfast receipt shop"))
                .contains("failover from b")
                .containsPattern("data lost +none\\. .*mirror on . is in sync");
        boot("b");
        assertThat(lab.run("b", "ip -brief address show br0"))
                .as("the bridge after a boot")
                .containsPattern("UP +10\\.88\\.0\\.12/24");
    }

    private void follow(Entry entry) {
        String command = entry.command();
        if (entry.machine().equals("each")) {
            reader.runTogether(
                    LabMachines.VOTERS.stream().map(host -> onHost(host, entry)).toList());
        } else if (command.equals(Transcript.PULL)) {
            lab.off(entry.machine());
        } else if (command.startsWith("holdfast guest create")) {
            reader.run(new Entry(entry.machine(), command + " " + SMALL_AND_EMULATED, entry.shown()));
        } else if (command.startsWith("holdfast guest list")) {
            reader.repeatUntilAsShown(entry);
        } else if (command.startsWith("holdfast guest switchover")) {
            String before = bootId();
            reader.run(entry);
            assertThat(bootId()).as("the VM has not rebooted").isEqualTo(before);
        } else {
            reader.run(entry);
        }
    }

    /** The page shows the address of a, and asks for each host's own. */
    private static Entry onHost(String host, Entry entry) {
        String own = LabMachines.address(host).replace("10.77.", "10.88.");
        return new Entry(host, entry.command().replace("10.88.0.11", own), entry.shown());
    }

    private String bootId() {
        return lab.run("client", "ssh debian@10.88.0.60 cat /proc/sys/kernel/random/boot_id");
    }

    /** Debian's installer leaves ifupdown. The lab's own host must not get it. */
    private void addIfupdown(Path downloads) throws Exception {
        Command.run(0, downloads, List.of("sh", "-c", "apt-get download ifupdown bridge-utils && tar -cf debs *.deb"));
        for (String host : LabMachines.VOTERS) {
            lab.copy(downloads.resolve("debs"), host, "/tmp/debs");
            lab.run(host, "cd /tmp && tar -xf debs && dpkg --force-unsafe-io -i *.deb");
            lab.run(host, "mkdir /dev/net && mknod -m 666 /dev/net/tun c 10 200");
        }
    }

    /** The client also has the router's address, so that the VM's questions for names are refused at once. */
    private void prepareImageAndClient() throws Exception {
        String images =
                Command.run(0, Path.of(".."), List.of("infra/ci/cloud-image")).strip();
        lab.copy(Path.of(images, "debian.qcow2"), "a", "debian.qcow2");
        lab.run("client", "ip address add 10.88.0.1/24 dev eth1");
        lab.run("client", "rm -rf .ssh && mkdir -m 700 .ssh && ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519");
        lab.write("a", "key.pub", lab.run("client", "cat .ssh/id_ed25519.pub"));
    }
}
