package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps each network card in its slot when others come or go. The system inside names a card by its slot, and the card's default MAC
 * address follows from the slot too.
 */
@NullMarked
final class CardSlots {

    private final GuestSpec guest;
    private final List<MachineNetwork> before;
    private final List<Integer> slotsBefore;
    private final List<MachineNetwork> after;

    /** The slot of each card of the new list that has one so far, by its place. */
    private final Map<Integer, Integer> slots = new HashMap<>();

    private CardSlots(GuestSpec guest, List<MachineNetwork> after) {
        this.guest = guest;
        this.before = guest.machine().network();
        this.slotsBefore = guest.machine().cardSlots();
        this.after = after;
    }

    /** The changed specification, with a slot for each card that is not at its slot's place in the list. */
    static GuestSpec kept(GuestSpec before, GuestSpec changed) {
        if (before.machine() == null
                || changed.machine() == null
                || before.machine().network().equals(changed.machine().network())) {
            return changed;
        }
        List<MachineNetwork> cards = new CardSlots(before, changed.machine().network()).assign();
        return changed.with(GuestSpec::machine, changed.machine().with(MachineSpec::network, cards));
    }

    private List<MachineNetwork> assign() {
        for (int place = 0; place < after.size(); place++) {
            if (after.get(place).slot() != null) {
                slots.put(place, after.get(place).slot());
            }
        }
        match((old, card) -> macOf(old).equals(card.mac()));
        if (before.size() == after.size()) {
            // Its cards were changed, for example plugged into each other's bridges.
            IntStream.range(0, after.size())
                    .filter(place -> !slots.containsValue(slotsBefore.get(place)))
                    .forEach(place -> slots.putIfAbsent(place, slotsBefore.get(place)));
        }
        match((old, card) -> before.get(old).with(MachineNetwork::slot, null).equals(card));
        match((old, card) -> Objects.equals(before.get(old).bridge(), card.bridge())
                && Objects.equals(before.get(old).vlan(), card.vlan())
                && before.get(old).forward().equals(card.forward()));

        List<MachineNetwork> cards = new ArrayList<>();
        for (int place = 0; place < after.size(); place++) {
            int slot = slots.containsKey(place) ? slots.get(place) : freeSlot();
            slots.put(place, slot);
            MachineNetwork card = after.get(place);
            cards.add(slot == place ? card : card.with(MachineNetwork::slot, slot));
        }
        return cards;
    }

    /** Gives each card that has no slot that of the first old card which is the same by that test. */
    private void match(BiPredicate<Integer, MachineNetwork> areSame) {
        for (int place = 0; place < after.size(); place++) {
            for (int old = 0; old < before.size() && !slots.containsKey(place); old++) {
                int slot = slotsBefore.get(old);
                if (!slots.containsValue(slot) && areSame.test(old, after.get(place))) {
                    slots.put(place, slot);
                }
            }
        }
    }

    private String macOf(int old) {
        return Objects.requireNonNullElseGet(before.get(old).mac(), () -> FixedHardware.defaultMac(guest, old));
    }

    private int freeSlot() {
        return IntStream.iterate(0, slot -> slot + 1)
                .filter(slot -> !slots.containsValue(slot))
                .findFirst()
                .orElseThrow();
    }
}
