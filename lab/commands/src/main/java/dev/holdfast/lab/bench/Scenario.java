package dev.holdfast.lab.bench;

/**
 * Runs that are compared with each other.
 *
 * @param profile timing profile of the cluster
 * @param pull owner, worst, or the name of a node
 * @param how kill or silence
 * @param guest its kind, as {@code demo --guest} calls it
 * @param storage directory or zfs
 * @param fencing power if a BMC can cut the node's power, silence if none can
 */
record Scenario(String profile, String pull, String how, String guest, String storage, String fencing) {

    static final String POWER = "power";
    static final String SILENCE = "silence";

    /** One without a fence device. */
    Scenario(String profile, String pull, String how, String guest, String storage) {
        this(profile, pull, how, guest, storage, SILENCE);
    }

    boolean cutsPower() {
        return fencing.equals(POWER);
    }

    /** What runs there and where its data is. */
    String what() {
        return guest + (storage.equals("directory") ? "" : " on " + storage);
    }

    @Override
    public String toString() {
        return profile + ", " + what() + ", " + pull + " by " + how + (cutsPower() ? ", power fencing" : "");
    }
}
