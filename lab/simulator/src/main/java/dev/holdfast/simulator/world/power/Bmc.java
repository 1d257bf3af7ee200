package dev.holdfast.simulator.world.power;

/** The BMC of a machine. It dies with the machine's current, and the machine starts by itself when that is back. */
public final class Bmc extends PowerSwitch {

    public long silentUntil;

    private final Supply supply;
    private int lives;

    Bmc(Supply supply) {
        this.supply = supply;
    }

    /** It has lost its current, and with that whatever it was told. */
    public void forget() {
        lives++;
        reset();
    }

    /** How often it has lost its current. */
    int lives() {
        return lives;
    }

    String guid() {
        return "%032x".formatted(supply.machine.id.hashCode());
    }

    @Override
    Supply supply() {
        return supply;
    }

    @Override
    boolean answers(long now) {
        return supply.plugged && supply.hasCurrent() && now >= silentUntil;
    }

    @Override
    public String toString() {
        return "the BMC of " + supply.machine;
    }
}
