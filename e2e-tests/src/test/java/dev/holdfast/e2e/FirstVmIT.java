package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.e2e.Transcript.Entry;
import dev.holdfast.host.process.SearchPath;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private final LabMachines lab = new LabMachines("a", "b", "c", "client");
    private final PageReader reader = new PageReader(lab);

    @AfterEach
    void removeMachines() {
        lab.close();
    }

    @Test
    void thePageLeadsToAMirroredVmThatKeepsItsFileThroughAMigrationAndAPulledPlug(@TempDir Path downloads)
            throws Exception {
        assumeTrue(SearchPath.here().has("mmdebstrap"), "infra/ci/prepare installs it");
        String page = Files.readString(Path.of("..", "docs", "first-vm.md"));
        assertThat(page).as("what the page admits").contains(SMALL_AND_EMULATED);
        prepareHosts(downloads);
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
        lab.on("b");
        assertThat(lab.run("b", "systemctl is-system-running --wait; ip -brief address show br0"))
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

    /** Debian's installer leaves ifupdown, and a second card without an address. The lab's own host must not get ifupdown. */
    private void prepareHosts(Path downloads) throws Exception {
        Command.run(0, downloads, List.of("sh", "-c", "apt-get download ifupdown bridge-utils && tar -cf debs *.deb"));
        reader.prepareBareHosts();
        for (String host : LabMachines.VOTERS) {
            lab.copy(downloads.resolve("debs"), host, "/tmp/debs");
            lab.run(host, "cd /tmp && tar -xf debs && dpkg --force-unsafe-io -i *.deb");
            lab.run(host, "ip address flush dev eth1 && mkdir /dev/net && mknod -m 666 /dev/net/tun c 10 200");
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
