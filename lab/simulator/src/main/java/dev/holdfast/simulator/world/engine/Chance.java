package dev.holdfast.simulator.world.engine;

import java.util.List;
import java.util.SplittableRandom;

/** Everything that is left to chance, from one seed. */
public class Chance {

    public static final long MILLI = 1_000_000L;
    public static final long SECOND = 1_000 * MILLI;

    private final SplittableRandom random;

    /** Nothing is left to chance: whatever takes time takes the middle of what it may take, and nothing fails. */
    public static Chance none() {
        return new Chance(0) {

            @Override
            public long between(long low, long high) {
                return low + Math.max(0, high - low) / 2;
            }

            @Override
            public int below(int bound) {
                return 0;
            }

            @Override
            public boolean oneIn(int times) {
                return false;
            }

            @Override
            public double lean() {
                return 0;
            }

            @Override
            public <T> T of(List<T> items) {
                return items.getFirst();
            }
        };
    }

    public Chance(long seed) {
        // Neighbouring seeds must not give neighbouring runs.
        this.random = new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 0x632BE59BD9B4E019L);
    }

    /** At least {@code low}, less than {@code high}. */
    public long between(long low, long high) {
        return high <= low ? low : random.nextLong(low, high);
    }

    public long millis(long low, long high) {
        return between(low * MILLI, high * MILLI);
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    /** From -1 to 1. */
    public double lean() {
        return random.nextDouble() * 2 - 1;
    }

    public <T> T of(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    public long seed() {
        return random.nextLong();
    }
}
