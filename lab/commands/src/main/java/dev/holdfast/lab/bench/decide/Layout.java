package dev.holdfast.lab.bench.decide;

import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;

/**
 * The size of the cluster, which nodes hold each guest, and which nodes are lost. Nodes and guests are numbered from 0.
 *
 * @param copies nodes that hold a guest's volume, with the one that runs it
 * @param rules whether every third guest has an order, a priority and a strict rule, and all have a load
 */
record Layout(int nodes, int guests, int lost, int copies, boolean rules) {

    static final int MOST_GUESTS = 1_000_000;

    Layout {
        require("--nodes", nodes, 3, NonVoter.GREATEST_ID, "");
        require("--guests", guests, 1, MOST_GUESTS, "");
        require("--lost", lost, 1, nodes - Majority.of(votersOf(nodes)), ", so that a majority of the voters is left");
        require("--copies", copies, 2, nodes, ", the number of nodes");
    }

    Layout(int nodes, int guests, int lost, int copies) {
        this(nodes, guests, lost, copies, false);
    }

    private static void require(String option, int value, int least, int most, String why) {
        if (value < least || value > most) {
            throw Failure.badInput(option + " " + value + ": must be " + least + " to " + most + why);
        }
    }

    private static int votersOf(int nodes) {
        return Math.min(7, nodes - (nodes + 1) % 2);
    }

    /** As many as there can be: each voter's heartbeat is testimony about every node. They are the first nodes. */
    int voters() {
        return votersOf(nodes);
    }

    /** The first voters, in proportion but a minority, and the last of the other nodes. */
    boolean isLost(int node) {
        int lostVoters = Math.min(voters() - Majority.of(voters()), Math.ceilDiv(lost * voters(), nodes));
        return node < lostVoters || node >= nodes - (lost - lostVoters);
    }

    /** The node that runs the guest at first. */
    int home(int guest) {
        return guest % nodes;
    }

    /** Its home, then the nodes with a replica. Those differ between the guests of one node, and one of them is not lost. */
    List<Integer> holders(int guest) {
        List<Integer> holders = new ArrayList<>(List.of(home(guest)));
        for (int step = guest / nodes; holders.size() < copies; step++) {
            int node = (home(guest) + 1 + step % (nodes - 1)) % nodes;
            boolean lastChance =
                    holders.size() == copies - 1 && holders.stream().allMatch(this::isLost);
            if (!lastChance || !isLost(node)) {
                holders.add(node);
            }
        }
        return holders;
    }

    /** Names have one length, so their order is that of the numbers. */
    static String nodeName(int node) {
        return "node-" + String.valueOf(1_001 + node).substring(1);
    }

    static String guestName(int guest) {
        return "guest-" + String.valueOf(10_000_001 + guest).substring(1);
    }
}
