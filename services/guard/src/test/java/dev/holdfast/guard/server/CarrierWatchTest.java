package dev.holdfast.guard.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.network.Tap;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@NullMarked
class CarrierWatchTest {

    private static final List<StartOrder> GUESTS = List.of(
            order(1, null),
            order(2, new GuestAddress("eth1", "10.88.0.50", 24)),
            order(3, null).with(List.of(new Tap("tap3", "br0", 0, Tap.NO_VLAN))));

    private final CarrierWatch watch = new CarrierWatch();

    private static StartOrder order(long epoch, @Nullable GuestAddress address) {
        return new StartOrder(
                "g" + epoch,
                epoch,
                new Incarnation(1, 1),
                List.of("run"),
                Map.of(),
                Path.of("/"),
                Path.of("/log"),
                address);
    }

    private List<Long> servingWithout(String down, String... addressesOfEth0) {
        watch.nodeIsAt("10.77.0.1");
        List<HostInterface> all = Stream.of("eth0", "eth1", "br0")
                .map(name -> new HostInterface(
                        List.of(name),
                        name,
                        name.equals(down) ? Carrier.DOWN : Carrier.UP,
                        name.equals("eth0") ? List.of(addressesOfEth0) : List.of("10.77.0.11/24")))
                .toList();
        return CarrierWatch.serving(GUESTS, watch.withoutCarrier(all));
    }

    @Test
    void eachGuestNeedsItsOwnInterfaceOrElseThatOfItsNode() {
        assertThat(servingWithout("eth0", "10.77.0.1/24")).containsExactly(2L, 3L);
        assertThat(servingWithout("eth1", "10.77.0.1/24")).containsExactly(1L, 3L);
        assertThat(servingWithout("br0", "10.77.0.1/24")).containsExactly(1L, 2L);
    }

    @Test
    void oneNetworkOfTwoIsEnough() {
        List<StartOrder> vm = List.of(order(4, null)
                .with(List.of(new Tap("t0", "br0", 0, Tap.NO_VLAN), new Tap("t1", "br1", 0, Tap.NO_VLAN))));

        assertThat(CarrierWatch.serving(vm, Set.of("br1"))).containsExactly(4L);
        assertThat(CarrierWatch.serving(vm, Set.of("br0", "br1"))).isEmpty();
    }

    @Test
    void theInterfaceOfTheNodeMayLoseItsAddressWithItsCarrier() {
        assertThat(servingWithout("none", "10.77.0.1/24")).hasSize(3);

        assertThat(servingWithout("eth0")).containsExactly(2L, 3L);
    }
}
