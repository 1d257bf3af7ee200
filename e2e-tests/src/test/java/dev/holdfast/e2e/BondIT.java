package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Timing;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The bond of docs/networks.md on two hosts with two switches. It runs under a kernel that has the bonding driver, and too little
 * processor for a cluster. So this measures what a cluster depends on: the longest gap between the hosts.
 */
@Tag("release")
class BondIT {
    /** $0 are the page's commands. */
    private static final String SCRIPT = """
            set -e
            modprobe bonding max_bonds=0
            ip link add trunk0 type veth peer name trunk1
            ip netns add a; ip netns add b
            for card in 0 1; do
              ip link add switch$card up type bridge forward_delay 0
              ip link set trunk$card master switch$card up
              for host in a b; do
                ip link add $host$card type veth peer name eth$card netns $host
                ip link set $host$card master switch$card up
              done
            done
            ip netns exec a bash -ec "$0"
            ip netns exec b bash -ec "${0//10.77.0.11/10.77.0.12}"
            ip netns exec b python3 src/test/resources/counter.py serve 10.77.0.12 /run &
            ip netns exec a python3 src/test/resources/counter.py ask 10.77.0.12 > /run/answers &
            timeout 60 sh -c 'until [ -s /run/answers ]; do sleep 0.2; done'

            ports() { for port in a$1 b$1 trunk$1; do ip link set $port $2; done; sleep 2; }
            # A switch that starts has a carrier before it forwards.
            for card in 0 1; do
              ports $card down; ports $card nomaster; ports $card up; ports $card "master switch$card"
            done
            for cable in a0 a1; do ip link set $cable down; sleep 2; ip link set $cable up; sleep 1; done
            python3 -c 'import time; print(f"{time.monotonic():.3f} 0 end")' >> /run/end
            kill $(jobs -p)
            cat /run/answers /run/end
            """;

    @Test
    void noSwitchAndNoCableCostsAsMuchAsTheShortestLease() throws IOException {
        String commands = Transcript.block("networks.md", "type bond").stream()
                .map(Transcript.Entry::command)
                .collect(Collectors.joining("\n"));
        Command.Result result = Command.of("../infra/ci/emulated-host", "--", "bash", "-c", SCRIPT, commands)
                .withErrors()
                .within(Duration.ofMinutes(8))
                .run();
        assertThat(result.succeeded()).as(result::output).isTrue();

        double[] answers = result.output()
                .lines()
                .filter(line -> line.matches("\\d+\\.\\d+ \\d+ \\S+"))
                .mapToDouble(line -> Double.parseDouble(line.split(" ", -1)[0]))
                .sorted()
                .toArray();
        double longest = IntStream.range(1, answers.length)
                .mapToDouble(at -> answers[at] - answers[at - 1])
                .max()
                .orElseThrow();
        System.out.printf("measured: %d answers, the longest gap was %.2f s%n", answers.length, longest);
        assertThat(longest)
                .isLessThan(Timing.RAPID.lease().minus(Timing.RAPID.beat()).toMillis() / 1000.0);
    }
}
