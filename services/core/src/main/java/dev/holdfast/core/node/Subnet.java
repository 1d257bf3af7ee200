package dev.holdfast.core.node;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** An IPv4 network, such as {@code 10.88.0.0/24}. */
public record Subnet(int bits, int prefix) {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern FORM = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "/([1-9]|[12]\\d|3[0-2])");

    public Subnet {
        bits &= -1 << (Integer.SIZE - prefix);
    }

    /** The network of an address with its prefix, as {@code 10.88.0.11/24}; empty for any other text. */
    public static Optional<Subnet> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        String[] parts = text.split("[./]", -1);
        int bits = Arrays.stream(parts, 0, Integer.BYTES)
                .mapToInt(Integer::parseInt)
                .reduce(0, (high, octet) -> high << Byte.SIZE | octet);
        return Optional.of(new Subnet(bits, Integer.parseInt(parts[Integer.BYTES])));
    }

    public boolean contains(String address) {
        return parse(address + "/" + prefix).filter(this::equals).isPresent();
    }

    @Override
    public String toString() {
        return (bits >>> 24) + "." + (bits >>> 16 & 0xff) + "." + (bits >>> 8 & 0xff) + "." + (bits & 0xff) + "/"
                + prefix;
    }
}
