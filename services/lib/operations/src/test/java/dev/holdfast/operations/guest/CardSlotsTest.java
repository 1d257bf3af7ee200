package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A network card stays in its slot, whatever happens to the others. */
@NullMarked
class CardSlotsTest {

    private static final GuestSpec FIREWALL = withCards(
            GuestSpec.builder()
                    .set(GuestSpec::name, "wall")
                    .set(GuestSpec::port, 443)
                    .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                    .set(
                            GuestSpec::machine,
                            MachineSpec.builder()
                                    .set(MachineSpec::memoryBytes, 1L << 30)
                                    .set(
                                            MachineSpec::disks,
                                            List.of(MachineDisk.builder()
                                                    .set(MachineDisk::file, "system.raw")
                                                    .build()))
                                    .build())
                    .build(),
            "[{bridge: wan}, {bridge: lan}]");

    private static GuestSpec withCards(GuestSpec spec, String cards) {
        return new SpecEdit(spec).set("machine.network=" + cards).done();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{bridge: lan}]                                | [1]
            [{bridge: lan, model: e1000}]                  | [1]
            [{bridge: lan}, {bridge: wan}]                 | [0, 1]
            [{bridge: dmz}, {bridge: wan}, {bridge: lan}]  | [2, 0, 1]
            [{bridge: fibre}, {bridge: lan}]               | [0, 1]
            [{bridge: lan, slot: 0}]                       | [0]
            [{bridge: wan}, {bridge: lan, slot: 0}]        | [1, 0]
            """)
    void cardsComeGoAndChange(String cards, String slots) {
        assertThat(CardSlots.kept(FIREWALL, withCards(FIREWALL, cards))
                        .machine()
                        .cardSlots())
                .hasToString(slots);
    }

    @Test
    void theSameFileOnceMoreChangesNothingAndTheCardKeepsItsAddress() {
        GuestSpec lanOnly = CardSlots.kept(FIREWALL, withCards(FIREWALL, "[{bridge: lan}]"));

        assertThat(CardSlots.kept(lanOnly, withCards(lanOnly, "[{bridge: lan}]")))
                .isEqualTo(lanOnly);
        assertThat(FixedHardware.defaultMac(lanOnly, 0)).isEqualTo(FixedHardware.defaultMac(FIREWALL, 1));
    }
}
