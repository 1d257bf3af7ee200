package dev.holdfast.setup.join;

import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.host.network.InterfaceList;
import dev.holdfast.host.process.Command;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names and IPv4 addresses as this machine sees them. */
public final class LocalNetwork {

    private LocalNetwork() {}

    /** Without its domain, in small letters. No name server is asked. */
    static String hostName() {
        try {
            return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst().replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** The address by which this machine leaves on its default route; without one, its first address. */
    public static String defaultAddress() {
        Matcher route = Pattern.compile(" dev (\\S+)").matcher(Command.of("ip", "-4", "route", "show", "default").withErrors().attempt().output().strip());
        List<String> command = new ArrayList<>(List.of("ip", "-4", "-o", "address", "show", "up", "primary", "scope", "global"));
        if (route.find()) {
            command.addAll(List.of("dev", route.group(1)));
        }
        Matcher address = Pattern.compile(" inet ([0-9.]+)").matcher(Command.of(command).withErrors().attempt().output().strip());
        if (!address.find()) {
            throw Failure.badInput("'ip address' shows no IPv4 address of this host. Name one with --address");
        }
        return address.group(1);
    }

    /** The networks of this machine beside that of its node. */
    static HostNetworks networksBeside(String address) {
        try {
            return HostNetworks.beside(resolve(address).getHostAddress(), InterfaceList.read());
        } catch (IOException failed) {
            throw Failure.failed("cannot list the addresses of this host: " + failed.getMessage(), failed);
        }
    }

    /** @throws Failure if the name has no IPv4 address here */
    public static InetAddress resolve(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name)).filter(Inet4Address.class::isInstance).findFirst()
                    .orElseThrow(UnknownHostException::new);
        } catch (UnknownHostException unknown) {
            // The person may read this on another host, where the name does resolve.
            throw Failure.badInput(("'%1$s' does not resolve to an IPv4 address on host %2$s. Use the address, or run there: "
                    + "echo 'ADDRESS %1$s' >> /etc/hosts").formatted(name, hostName()));
        }
    }

    /** @throws Failure unless it is an address of this machine that others can reach */
    static InetAddress requireOwn(String name) {
        InetAddress address = resolve(name);
        if (address.isLoopbackAddress()) {
            throw Failure.badInput("'" + name + "' is the loopback address " + address.getHostAddress()
                    + ", which no other host reaches. Choose an --address from: ip -4 -brief address");
        }
        try {
            if (NetworkInterface.getByInetAddress(address) == null) {
                throw Failure.badInput("this host does not have the address " + name + ". Set it up in /etc/network/interfaces, "
                        + "or choose an --address from: ip -4 -brief address");
            }
        } catch (SocketException failed) {
            throw Failure.failed("cannot list the addresses of this host: " + failed.getMessage(), failed);
        }
        return address;
    }
}
