package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.setup.pairing.JoinCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Machines that are not fit, a fourth machine, and replacements. */
@Tag("release")
@NeedsMachines
class JoiningIT {

    private final LabMachines lab = new LabMachines("a", "b", "c", "d", "client");

    @AfterEach
    void removeMachines() {
        lab.close();
    }

    @Test
    void whatWouldFailLaterIsRefusedWithItsRemedyAndTheCodeStaysValid() {
        lab.install(LabMachines.PACKAGE, "a", "b");
        assertThat(lab.start("a", "holdfast create clinic --dataset tank/holdfast").await(1)).containsPattern("zfs-dkms|zpool create tank");
        assertThat(lab.start("a", "holdfast create clinic --address a").await(1)).contains("loopback address 127.0.1.1");
        assertThat(lab.start("a", "holdfast create Clinic").await(2)).contains("small letter");
        LabProcess create = lab.start("a", "echo $$ > pid; exec holdfast create clinic");
        String join = create.awaitOutput(LabMachines.JOIN);

        assertThat(refusal("holdfast join 10.77.0.11 " + JoinCode.random().text())).contains("does not know this code");
        assertThat(refusal(join + " --node a")).contains("that name is taken");
        assertThat(refusal(join + " --address 10.77.0.99")).contains("does not have the address");
        assertThat(refusal("echo 10.77.0.12 second >> /etc/hosts; " + join + " --address second")).contains("on host a.", "does not resolve");
        assertThat(refusal("unshare -m sh -c 'mount -t tmpfs none /var/lib/holdfast; " + join + "'")).contains("local disk");
        assertThat(refusal("unshare -m sh -c 'mount --bind " + System.getProperty("java.home") + " /mnt; mount -t tmpfs none /usr/lib/jvm; "
                + "mount -t tmpfs none /opt; JAVA_HOME=/mnt " + join + "'")).contains("ln -sT /mnt");
        assertThat(refusal("python3 -m http.server 19094 & trap \"kill $!\" EXIT; " + LabMachines.CURL + "localhost:19094 -o /dev/null; " + join))
                .contains("port 19094 is taken");
        lab.run("b", "iptables -A INPUT -p tcp --dport 19093 -j DROP");
        assertThat(refusal(join)).contains("port 19093 of 10.77.0.12", "nft insert rule", "ufw allow 19093/tcp", "--add-port=19093/tcp");
        lab.run("b", "iptables -F INPUT");

        LabProcess impatient = lab.start("b", "echo $$ > pid; exec " + join);
        impatient.awaitOutput("Waiting for 1 more");
        lab.run("b", "kill $(cat pid)");
        impatient.exitCode();
        LabProcess again = lab.start("b", "echo " + create.awaitOutput(LabMachines.CODE) + " | holdfast join 10.77.0.11 -");
        again.awaitOutput("b \\S+ passed all checks. Waiting for 1 more");
        lab.run("a", "kill $(cat pid)");

        assertThat(again.await(3)).contains("is lost");
        assertThat(lab.run("a", "ls -A /var/lib/holdfast") + lab.run("b", "ls -A /var/lib/holdfast")).isEmpty();
        assertThat(lab.start("b", join).await(3)).contains("does not answer on port 19090");
    }

    @Test
    void burntMachinesAreReplacedFromAnyVoterAndAFourthJoins() {
        lab.install(LabMachines.PACKAGE, "a", "b", "c", "d");
        lab.pair("a", "holdfast create clinic", "", "b", "c");
        LabGuest guest = new LabGuest(lab);
        guest.add();
        guest.write("kept");
        guest.replicate("c");

        burnAndReplace("a", "b");
        guest.replicate("a");
        // The authority's key is on b now.
        burnAndReplace("c", "a");
        lab.pair("a", "holdfast invite", "", "d");

        guest.replicate("b");
        lab.run("c", "holdfast guest switchover web --to d");
        lab.run("d", "until ip address | grep -q 10.88.0.50; do sleep 1; done");
        assertThat(guest.read()).isEqualTo("kept");
        assertThat(lab.run("d", "holdfast status")).contains("3 of 3 voters live");
        assertThat(lab.run("a", "cd /var/lib/holdfast; find . -name '*.key'").lines())
                .containsExactlyInAnyOrder("./a/security/node.key", "./security/authority.key");
        lab.run("c", "holdfast replay && holdfast audit");
    }

    @Test
    void aSinglePathAndAClosedPortOfTheGuardsAreSaidButNotRefused() {
        lab.install(LabMachines.PACKAGE, "a", "b", "c", "d");
        lab.run("c", "ip address flush dev eth1");
        lab.pair("a", "set -o pipefail; holdfast create clinic 2>&1 | tee said", "", "b", "c");
        assertThat(lab.run("a", "cat said"))
                .contains("Second path between a and b: 10.88.0.0/24.", "There is only one path between a and c, b and c.");

        lab.run("d", "iptables -A INPUT -i eth1 -p udp --dport 19088 -j DROP");
        lab.pair("a", "set -o pipefail; holdfast invite 2>&1 | tee said", "", "d");
        assertThat(lab.run("a", "cat said")).contains(
                "UDP port 19088 does not answer on d (10.88.0.14).", "ufw allow 19088/udp",
                "Second path between b and d: 10.88.0.0/24.", "There is only one path between a and d, c and d.");
    }

    private void burnAndReplace(String node, String inviter) {
        lab.wipe(node);
        lab.on(node);
        lab.install(LabMachines.PACKAGE, node);
        lab.run(inviter, "until holdfast status | grep -i '^" + node + "  *fenced'; do sleep 3; done");
        lab.pair(inviter, "holdfast invite", "--replace " + node, node);
    }

    private String refusal(String line) {
        return lab.start("b", line).await(1);
    }

    @Test
    void aSmallMachineOnlyVotesStaysSoWhenReplacedAndBecomesAFullNode() {
        lab.install(LabMachines.PACKAGE, "a", "b", "c");
        lab.run("c", "rm -f /usr/bin/qemu-*");
        LabProcess create = lab.start("a", "holdfast create clinic --profile fast");
        String join = create.awaitOutput(LabMachines.JOIN);
        LabProcess small = lab.start("c", join + " --no-guests");
        small.awaitOutput("Waiting for 1 more");
        assertThat(refusal(join + " --no-guests")).contains("c joined so already");
        lab.run("b", join);
        assertThat(small.await(0)).containsPattern("Node c only votes, and is (fast enough|too slow) to lead");
        create.await(0);
        LabGuest guest = new LabGuest(lab);
        guest.add();
        assertThat(lab.run("c", "holdfast status")).containsPattern("c +live, only votes");
        assertThat(lab.run("c", "ls /var/lib/holdfast/c/volumes")).doesNotContain("web");

        burnAndReplace("c", "a");
        assertThat(lab.run("c", "holdfast status")).containsPattern("c +live, only votes");

        lab.run("c", "systemctl disable --now holdfast@c && mv -T /var/lib/holdfast /var/lib/holdfast.old");
        lab.run("a", "until holdfast status | grep '^c  *stopped'; do sleep 2; done");
        LabProcess invite = lab.start("a", "holdfast invite");
        String replace = invite.awaitOutput(LabMachines.JOIN) + " --replace c --with-guests";
        assertThat(lab.start("c", replace).await(1)).contains("c is stopped", "fence confirm c");
        lab.run("a", "until holdfast fence confirm c; do sleep 2; done");
        // The refusal has not spent the code.
        lab.run("c", replace);
        invite.await(0);
        guest.replicate("a");
        assertThat(lab.run("c", "ls /var/lib/holdfast/c/volumes")).contains("web");
        lab.run("b", "holdfast replay");
    }
}
