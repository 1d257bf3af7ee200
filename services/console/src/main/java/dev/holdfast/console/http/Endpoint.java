package dev.holdfast.console.http;

import dev.holdfast.view.Failure;
import dev.holdfast.view.read.Host;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the console listens, and the names it answers to.
 *
 * @param names as they stand in a URL, in lower case; the first is the one that people are told
 */
public record Endpoint(InetSocketAddress address, List<String> names) {

    public static final String DEFAULT = "127.0.0.1:19100";

    private static final String NAME = "[a-z0-9_][a-z0-9._-]*|\\[[0-9a-f:.]+]";
    private static final Pattern HOST_AND_PORT = Pattern.compile("(" + NAME + ")(?::(\\d{1,5}))?");
    private static final int LAST_PORT = 65_535;

    public Endpoint {
        names = List.copyOf(names);
    }

    /** @throws Failure if the address or a name is none */
    public static Endpoint of(String listen, List<String> moreNames) {
        Matcher parts = HOST_AND_PORT.matcher(listen.toLowerCase(Locale.ROOT));
        if (!parts.matches() || parts.group(2) == null || Integer.parseInt(parts.group(2)) > LAST_PORT) {
            throw Failure.badInput("--listen '" + listen + "': must be HOST:PORT with a port up to " + LAST_PORT
                    + ", such as " + DEFAULT + ", 0.0.0.0:8443 or [::1]:8443");
        }
        InetAddress host = resolved(parts.group(1));
        List<String> names =
                new ArrayList<>(moreNames.stream().map(Endpoint::checkedName).toList());
        if (!host.isAnyLocalAddress()) {
            names.add(parts.group(1));
        }
        if (!host.isLoopbackAddress()) {
            names.add(Host.name().toLowerCase(Locale.ROOT));
        }
        names.add("localhost");
        return new Endpoint(
                new InetSocketAddress(host, Integer.parseInt(parts.group(2))),
                names.stream().distinct().toList());
    }

    private static String checkedName(String typed) {
        String name = typed.toLowerCase(Locale.ROOT);
        if (!name.matches(NAME)) {
            throw Failure.badInput("--name '" + typed
                    + "': must be a DNS name such as console.example.org, without https:// and without a port");
        }
        return name;
    }

    private static InetAddress resolved(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException unknown) {
            throw Failure.badInput("--listen: the name '" + host + "' is unknown. Give an address of this host");
        }
    }

    public boolean isLoopback() {
        return address.getAddress().isLoopbackAddress();
    }

    /** Whether a {@code Host} header means this console. Others can point their name at it, but not an address. */
    boolean serves(String hostHeader) {
        Matcher parts = HOST_AND_PORT.matcher(hostHeader.toLowerCase(Locale.ROOT));
        return parts.matches()
                && (names.contains(parts.group(1))
                        || literal(parts.group(1))
                                .filter(literal -> literal.isLoopbackAddress() || !isLoopback())
                                .isPresent());
    }

    /** Empty if the name is no IP address. */
    private static Optional<InetAddress> literal(String name) {
        try {
            return Optional.of(InetAddress.ofLiteral(name));
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }
}
