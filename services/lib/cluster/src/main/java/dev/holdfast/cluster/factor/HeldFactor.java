package dev.holdfast.cluster.factor;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A factor as voters keep and exchange it.
 *
 * @param madeAfter the version of the access list at which it was made; the next one names it
 */
public record HeldFactor(FactorKey key, long madeAfter, FactorUse use) {

    private static final int FIELDS = 6;

    public HeldFactor with(FactorUse next) {
        return new HeldFactor(key, madeAfter, next);
    }

    /** Each factor once, by its id, with all that any copy knows of its use. */
    public static Map<String, HeldFactor> merged(Stream<HeldFactor> copies) {
        return copies.collect(Collectors.toMap(
                held -> held.key.id(),
                held -> held,
                (one, other) -> one.with(one.use.merged(other.use)),
                TreeMap::new));
    }

    /** One line each. */
    public static String text(Collection<HeldFactor> factors) {
        return factors.stream().map(HeldFactor::line).collect(Collectors.joining());
    }

    private String line() {
        return Stream.of(key.hex(), madeAfter, use.round(), use.wrong(), use.lastStep(), use.spentRecovery())
                .map(String::valueOf)
                .collect(Collectors.joining(" ", "", "\n"));
    }

    /** @throws IOException without the text, which is secret */
    public static List<HeldFactor> parse(String text) throws IOException {
        try {
            return text.lines().map(line -> of(line.split(" "))).toList();
        } catch (IllegalArgumentException damaged) {
            throw new IOException("the second factors are damaged");
        }
    }

    private static HeldFactor of(String[] fields) {
        if (fields.length < FIELDS) {
            throw new IllegalArgumentException("a line is too short");
        }
        FactorUse use = new FactorUse(
                Long.parseLong(fields[2]),
                Integer.parseInt(fields[3]),
                Long.parseLong(fields[4]),
                Integer.parseInt(fields[5]));
        return new HeldFactor(new FactorKey(fields[0]), Long.parseLong(fields[1]), use);
    }
}
