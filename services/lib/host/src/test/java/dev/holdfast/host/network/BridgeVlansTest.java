package dev.holdfast.host.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Interfaces of machines on one bridge that filters VLANs, in a network namespace. */
@Tag("long")
class BridgeVlansTest {
    private static final String BRIDGE = "ip link add name br0 up type bridge vlan_filtering 1 vlan_default_pvid 7";
    private static final String PUT_BACK_BY_HAND = "c120";
    /** Sends a broadcast into each interface as its machine would, and prints those where it comes out untagged. */
    private static final String MACHINES = """
            import fcntl, os, select, struct, sys, time
            taps = {}
            for name in sys.argv[1:]:
                taps[name] = os.open('/dev/net/tun', os.O_RDWR)
                fcntl.ioctl(taps[name], 0x400454ca, struct.pack('16sH', name.encode(), 0x1002))
            while 'state disabled' in os.popen('bridge link').read():
                time.sleep(0.1)
            for number, sender in enumerate(taps):
                frame = (b'\\xff' * 6 + bytes([2, 0, 0, 0, 0, number]) + b'\\x88\\xb5').ljust(60)
                os.write(taps[sender], frame)
                heard = set()
                while ready := select.select(taps.values(), [], [], 0.5)[0]:
                    heard |= {name for name in taps if taps[name] in ready and os.read(taps[name], 2000) == frame}
                print(sender, 'reaches', sorted(heard))
            """;

    /** Makes the interfaces in the namespace that it is started in. Those after the first are put back after a reload. */
    public static void main(String[] names) throws IOException {
        for (String name : names) {
            Tap tap = new Tap(name, "br0", 0, Integer.parseInt(name.substring(1)));
            new BridgedTaps().add(tap);
            if (!name.equals(names[0])) {
                Command.of("ip", "link", "set", "dev", name, "nomaster", "down").run();
                TapKeeper keeper = new TapKeeper(tap);
                keeper.check();
                if (name.equals(PUT_BACK_BY_HAND)) {
                    Command.of("ip", "link", "set", "dev", name, "master", "br0", "up")
                            .run();
                    assertThat(keeper.check()).isEqualTo(new TapKeeper.State.Connected());
                } else {
                    assertThat(keeper.check()).isEqualTo(new TapKeeper.State.PutBack());
                }
            }
        }
    }

    @Test
    void aMachineReachesThoseOfItsVlanAndNoOther() throws IOException {
        Assumptions.assumeTrue(
                Command.of("unshare", "--net", "sh", "-c", BRIDGE).attempt().succeeded(),
                "needs root, and a kernel whose bridges filter VLANs");
        String script = "mount -t sysfs sysfs /sys && " + BRIDGE + """
                 && taps='a110 b110 c120 d0 e0' && "$0" --enable-native-access=ALL-UNNAMED -cp "$1" "$2" $taps \
                && python3 -c "$3" $taps""";

        Command.Result result = Command.of(
                        "unshare",
                        "--net",
                        "--mount",
                        "sh",
                        "-c",
                        script,
                        ProcessHandle.current().info().command().orElseThrow(),
                        System.getProperty("java.class.path"),
                        getClass().getName(),
                        MACHINES)
                .withErrors()
                .within(Duration.ofMinutes(10))
                .run();

        assertThat(result.output().lines())
                .containsExactly(
                        "a110 reaches ['b110']",
                        "b110 reaches ['a110']",
                        "c120 reaches []",
                        "d0 reaches ['e0']",
                        "e0 reaches ['d0']");
    }
}
