package dev.holdfast.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.HostNetworks.Shared;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostNetworksTest {
    private static final String MAC = "02:00:00:00:00:0b";
    private static final String OWN = "10.77.0.11";
    private static final String OTHER = "10.77.0.12";

    @Test
    void onlyAnotherWireIsAPath() {
        List<HostInterface> cards = List.of(
                card("lo", "00:00:00:00:00:00", "127.0.0.1/8"),
                card("eth0", MAC, OWN + "/24", "10.66.0.11/24"),
                card("br0", MAC, "10.88.0.11/24", "169.254.7.7/16"),
                card("wg0", "", "10.8.0.11/24"),
                card("gre1", "0a:4d:00:0b", "10.9.0.11/24"),
                card("ztabcdef", MAC, "10.147.17.11/24"),
                card("docker0", MAC, "172.17.0.1/16"),
                card("br-0123456789ab", MAC, "172.18.0.1/16"));

        assertThat(HostNetworks.beside(OWN, cards).networks()).containsExactly("10.88.0.11/24");
        assertThat(HostNetworks.beside("127.77.0.1", cards).networks()).isEmpty();
    }

    @Test
    void directCablesComeBeforeTheFurtherVlansOfATrunk() {
        List<HostInterface> cards = List.of(
                card("eth0", MAC, OWN + "/24"),
                card("eth0.10", MAC, "10.10.0.11/24"),
                card("eth0.20", MAC, "10.20.0.11/24"),
                card("eth0.30", MAC, "10.30.0.11/24"),
                card("eth1", "02:00:00:00:01:0b", "10.99.1.1/30"),
                card("eth2", "02:00:00:00:02:0b", "10.99.2.1/30"));

        assertThat(HostNetworks.beside(OWN, cards).addresses()).startsWith("10.99.1.1", "10.99.2.1", "10.10.0.11");
    }

    @Test
    void directCablesComeBeforeBridgesThatHideTheAddressOfTheirTrunk() {
        List<HostInterface> cards = List.of(
                card("eth0", MAC, OWN + "/24"),
                card("br10", "06:00:00:00:00:10", "10.10.0.11/24"),
                card("br20", "06:00:00:00:00:20", "10.20.0.11/24"),
                card("br30", "06:00:00:00:00:30", "10.30.0.11/24"),
                card("eth1", "02:00:00:00:01:0b", "10.99.1.1/30"),
                card("eth2", "02:00:00:00:02:0b", "10.99.2.0/31"));

        assertThat(HostNetworks.beside(OWN, cards).addresses()).startsWith("10.99.1.1", "10.99.2.0", "10.10.0.11");
    }

    @Test
    void eachPeerIsReachedAtTheEndOfItsOwnCable() {
        HostNetworks a = new HostNetworks(List.of("10.99.1.1/30", "10.99.2.1/30"));

        assertThat(a.sharedWith(OTHER, List.of("10.99.1.2", "10.99.3.1")))
                .containsExactly(new Shared(subnet("10.99.1.0/30"), "10.99.1.1", "10.99.1.2"));
        assertThat(a.sharedWith("10.77.0.13", List.of("10.99.3.2", "10.99.2.2")))
                .containsExactly(new Shared(subnet("10.99.2.0/30"), "10.99.2.1", "10.99.2.2"));
    }

    @Test
    void aNetworkCountsOnceAndNeverThatOfTheNodesOrAPrivateOne() {
        HostNetworks a = new HostNetworks(List.of("10.77.0.21/24", "10.88.0.11/24", "10.88.0.21/24", "192.168.5.1/24"));

        assertThat(a.sharedWith(OTHER, List.of("10.77.0.22", "10.88.0.12", "10.88.0.22", "192.168.5.1")))
                .extracting(Shared::remote)
                .containsExactly("10.88.0.12");
    }

    @Test
    void aChosenRangeTakesAnyInterface() {
        List<HostInterface> cards = List.of(card("eth0", MAC, OWN + "/24"), card("wg0", "", "192.168.8.11/24"));

        assertThat(HostNetworks.within(subnet("192.168.0.0/16"), cards).addresses())
                .containsExactly("192.168.8.11");
    }

    @Test
    void whatIsNoNetworkIsLeftOut() {
        assertThat(new HostNetworks(List.of("", "fe80::1/64", "10.0.0.300/24", "10.0.0.1/0", "10.0.0.1/33")).networks())
                .isEmpty();
        assertThat(subnet("192.168.200.9/17")).hasToString("192.168.128.0/17");
        assertThat(subnet("10.0.0.0/8").contains("b.example")).isFalse();
    }

    private static Subnet subnet(String text) {
        return Subnet.parse(text).orElseThrow();
    }

    private static HostInterface card(String name, String hardware, String... addresses) {
        return new HostInterface(List.of(name), hardware, Carrier.UP, List.of(addresses));
    }
}
