package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** 'security enable' on an open cluster of three machines, whose guest has data that no copy holds. */
@Tag("long")
@NeedsMachines
class ClosingMachinesIT {

    private static final String NEWEST = "in no copy";

    private final LabMachines lab = new LabMachines("a", "b", "c", "client");
    private final LabGuest guest = new LabGuest(lab);

    @BeforeEach
    void anOpenCluster() {
        lab.install(LabMachines.PACKAGE, "a", "b", "c", "client");
        lab.initCluster("client", "");
        guest.add();
        guest.write(NEWEST);
    }

    @AfterEach
    void removeMachines() {
        lab.close();
    }

    /** Prints the guest's silence in the closing. */
    @Test
    void itIsClosedFromANodeInOneRestart() {
        LabProcess silence = guest.measureSilence();
        lab.pair("b", "holdfast security enable", "", "a", "c");
        System.out.println("closing: " + silence.await(0));

        assertThat(guest.read()).isEqualTo(NEWEST);
        assertThat(lab.start("client", "holdfast guest stop web --data cluster").await(3)).contains("has access control now");
        assertThat(lab.run("c", "holdfast security enable -o json")).contains("\"wasOpen\":false");
        provePast();
    }

    @Test
    @Tag("release")
    void itGoesOnFromAComputerThatIsNoNodeAfterOnlySomeNodesWereSwitched() {
        String enable = "holdfast security enable --data cluster";
        lab.run("b", "mkdir -p /var/lib/holdfast/cluster.yaml/obstacle");
        LabProcess first = lab.start("client", enable);
        String join = first.awaitOutput(LabMachines.JOIN);
        LabMachines.VOTERS.forEach(node -> lab.start(node, join).awaitOutput("passed all checks"));
        assertThat(first.await(1)).contains("Closing is not complete");
        lab.run("b", "rm -r /var/lib/holdfast/cluster.yaml; ! grep secure /var/lib/holdfast/b/node.yaml");
        lab.run("a", "grep secure /var/lib/holdfast/a/node.yaml");

        lab.pair("client", enable, "", "a", "b", "c");

        assertThat(guest.read()).isEqualTo(NEWEST);
        lab.run("client", "holdfast status --data cluster");
        restartAll();
        provePast();
    }

    private void restartAll() {
        LabProcess silence = guest.measureSilence();
        lab.run("a", "holdfast node drain --policy freeze a");
        LabMachines.VOTERS.stream()
                .map(node -> lab.start(node, "kill $(systemctl show -P MainPID holdfast@%1$s); ".formatted(node)
                        + "until [ $(systemctl is-active holdfast@%s) = inactive ]; do sleep 0.3; done".formatted(node)))
                .toList().forEach(stop -> stop.await(0));
        LabMachines.VOTERS.forEach(node -> lab.run(node, "systemctl start --no-block holdfast@" + node));
        System.out.println("planned restart: " + silence.await(0));
    }

    private void provePast() {
        guest.replicate("c");
        assertThat(lab.run("c", "holdfast events")).contains(", signed");
        lab.run("a", "holdfast replay && holdfast audit");
    }
}
