package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Reach;
import dev.holdfast.core.event.GuestEvent.GuestDeclared;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestNetwork;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.Failure;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GuestAddressesTest {

    private static final Net NET = new Net("127.80");
    private static final GuestSpec ANYWHERE = SpecEditTest.example().with(GuestSpec::address, null);

    @Test
    void anAddressThatIsNamedIsKept() {
        assertThat(addresses(List.of()).addressed(ANYWHERE.with(GuestSpec::address, "127.0.0.9")).address()).isEqualTo("127.0.0.9");
    }

    @Test
    void aNewGuestGetsTheFirstAddressThatNoOtherHas() {
        Collection<GuestState> others = declared("one", "127.80.100.1");

        assertThat(addresses(List.of()).addressed(ANYWHERE).address()).isEqualTo("127.80.100.1");
        assertThat(addresses(others).addressed(ANYWHERE).address()).isEqualTo("127.80.100.2");
    }

    @Test
    void aGuestThatIsChangedStaysWhereItsClientsKnowIt() {
        Collection<GuestState> itself = declared(ANYWHERE.name(), "127.80.100.7");

        assertThat(addresses(itself).addressed(ANYWHERE).address()).isEqualTo("127.80.100.7");
    }

    @Test
    void whereNodesHaveMachinesAGuestHasTheAddressOfItsNodeAndAPortOfItsOwn() {
        Reach machines = new Addresses(Map.of("a", "10.77.0.11", "b", "10.77.0.12", "c", "10.77.0.13"));

        assertThat(new GuestAddresses(machines, List.of()).addressed(ANYWHERE).address()).isNull();
        assertThat(new GuestAddresses(machines, declared("other", "10.77.0.99")).addressed(ANYWHERE).address()).isNull();
        assertThatThrownBy(() -> new GuestAddresses(machines, declared("other", null)).addressed(ANYWHERE))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("port " + ANYWHERE.port() + " is used by guest other");
    }

    @Test
    void anAddressThatMovesIsNotThatOfANode() {
        Reach machines = new Addresses(Map.of("a", "10.77.0.11", "b", "10.77.0.12"));
        GuestNetwork network = GuestNetwork.builder()
                .set(GuestNetwork::interfaceName, "eth1")
                .set(GuestNetwork::prefix, 24)
                .build();

        assertThat(new GuestAddresses(machines, List.of()).addressed(ANYWHERE.with(GuestSpec::address, "10.77.0.50").with(GuestSpec::network, network)).address())
                .isEqualTo("10.77.0.50");
        assertThatThrownBy(() -> new GuestAddresses(machines, List.of()).addressed(ANYWHERE.with(GuestSpec::address, "10.77.0.12").with(GuestSpec::network, network)))
                .hasMessage("address 10.77.0.12 belongs to a node. Give the guest its own address");
    }

    private static GuestAddresses addresses(Collection<GuestState> guests) {
        return new GuestAddresses(NET, guests);
    }

    private static Collection<GuestState> declared(String name, String address) {
        GuestSpec spec = SpecEditTest.example();
        GuestSpec named = spec.toBuilder().set(GuestSpec::name, name).set(GuestSpec::address, address).build();
        return Fold.apply(ClusterState.EMPTY, new GuestDeclared(name, named)).guests().values();
    }
}
