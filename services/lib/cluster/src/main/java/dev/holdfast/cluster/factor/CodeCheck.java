package dev.holdfast.cluster.factor;

import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * What a typed code is worth.
 *
 * @param next the factor's use after it
 * @param clock the clock that it was judged by
 */
public record CodeCheck(Result result, FactorUse next, Instant clock) {

    /** Only {@link #WRONG} counts towards the lock. */
    public enum Result {
        ACCEPTED,
        WRONG,
        USED,
        LOCKED,
        NO_CODE
    }

    /**
     * A code may be one period early or late. A recovery code cannot be guessed, so it works on a locked factor too.
     *
     * @param clocks of this voter first, then of the others: one wrong clock keeps nobody out
     */
    public static CodeCheck of(HeldFactor factor, String typed, List<Instant> clocks) {
        String code = plain(typed);
        if (code.matches("[0-9]{6}")) {
            return ofApp(factor, code, clocks);
        }
        return code.matches("[A-Z0-9]{16}")
                ? ofRecovery(factor, code, clocks.getFirst())
                : new CodeCheck(Result.NO_CODE, factor.use(), clocks.getFirst());
    }

    private static String plain(String typed) {
        return typed.replaceAll("[\\s\\h\\uFEFF-]", "").toUpperCase(Locale.ROOT);
    }

    private static CodeCheck ofApp(HeldFactor factor, String code, List<Instant> clocks) {
        FactorUse use = factor.use();
        if (use.isLocked()) {
            return new CodeCheck(Result.LOCKED, use, clocks.getFirst());
        }
        for (Instant clock : clocks) {
            long now = FactorKey.stepAt(clock);
            for (long step = now + 1; step >= now - 1; step--) {
                if (FactorKey.isSame(factor.key().code(step), code)) {
                    return step > use.lastStep()
                            ? new CodeCheck(Result.ACCEPTED, use.afterStep(step), clock)
                            : new CodeCheck(Result.USED, use, clock);
                }
            }
        }
        return new CodeCheck(Result.WRONG, use.afterWrong(), clocks.getFirst());
    }

    private static CodeCheck ofRecovery(HeldFactor factor, String code, Instant clock) {
        // Base32 has none of these digits, but they are how its letters are misread.
        String meant = code.replace('0', 'O').replace('1', 'I').replace('8', 'B');
        FactorUse use = factor.use();
        List<String> codes = factor.key().recoveryCodes();
        for (int index = 0; index < codes.size(); index++) {
            if (FactorKey.isSame(plain(codes.get(index)), meant)) {
                return use.hasSpent(index)
                        ? new CodeCheck(Result.USED, use, clock)
                        : new CodeCheck(Result.ACCEPTED, use.afterRecovery(index), clock);
            }
        }
        return new CodeCheck(Result.WRONG, use.afterWrong(), clock);
    }
}
