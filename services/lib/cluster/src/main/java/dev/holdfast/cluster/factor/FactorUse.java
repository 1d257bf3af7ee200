package dev.holdfast.cluster.factor;

/**
 * What has been used of a factor. Voters {@link #merged merge} theirs in any order, and no code comes back by that.
 *
 * @param round counts logins and unlocks, each of which forgives the wrong codes before it
 * @param wrong codes in this round
 * @param lastStep the newest period of 30 s whose code was accepted; 0 for none
 * @param spentRecovery one bit for each recovery code
 */
public record FactorUse(long round, int wrong, long lastStep, int spentRecovery) {

    public static final int MOST_WRONG = 8;
    public static final FactorUse NONE = new FactorUse(0, 0, 0, 0);

    public boolean isLocked() {
        return wrong >= MOST_WRONG;
    }

    /** Whether the person's app has ever made a right code. */
    public boolean isProven() {
        return lastStep > 0;
    }

    public int recoveryCodesLeft() {
        return FactorKey.RECOVERY_CODES - Integer.bitCount(spentRecovery);
    }

    public FactorUse unlocked() {
        return new FactorUse(round + 1, 0, lastStep, spentRecovery);
    }

    FactorUse afterWrong() {
        return new FactorUse(round, Math.min(wrong + 1, MOST_WRONG), lastStep, spentRecovery);
    }

    FactorUse afterStep(long step) {
        return new FactorUse(round + 1, 0, step, spentRecovery);
    }

    FactorUse afterRecovery(int index) {
        return new FactorUse(round + 1, 0, lastStep, spentRecovery | 1 << index);
    }

    boolean hasSpent(int index) {
        return (spentRecovery & 1 << index) != 0;
    }

    FactorUse merged(FactorUse other) {
        FactorUse newer = round > other.round || round == other.round && wrong > other.wrong ? this : other;
        return new FactorUse(
                newer.round, newer.wrong, Math.max(lastStep, other.lastStep), spentRecovery | other.spentRecovery);
    }
}
