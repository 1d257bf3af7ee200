package dev.holdfast.host.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hosts on one network, each a network namespace with an interface eth1 at a bridge. A namespace lasts as long as a
 * process in it, here one that ends with the test, however that ends: nothing is left on the machine.
 */
public final class Networks implements AutoCloseable {

    public static final String INTERFACE = "eth1";

    private static final String BRIDGE = "br0";
    private static final String INSTALL = "; infra/ci/prepare, or apt-get install iproute2 util-linux";

    private final Map<String, Process> hosts = new LinkedHashMap<>();

    /** Makes a network of these hosts, with the addresses 10.77.0.1 and on. */
    public Networks(List<String> names) throws IOException {
        open(BRIDGE);
        run(BRIDGE, "ip", "link", "add", BRIDGE, "type", "bridge");
        run(BRIDGE, "ip", "link", "set", BRIDGE, "up");
        for (String name : names) {
            long pid = open(name).pid();
            run(BRIDGE, "ip", "link", "add", name, "type", "veth", "peer", "name", INTERFACE, "netns", Long.toString(pid));
            run(BRIDGE, "ip", "link", "set", name, "master", BRIDGE, "up");
            run(name, "ip", "link", "set", "lo", "up");
            run(name, "ip", "address", "add", "10.77.0." + (hosts.size() - 1) + "/24", "dev", INTERFACE);
            run(name, "ip", "link", "set", INTERFACE, "up");
        }
    }

    /** Why there can be no networks here, and what to do about it. */
    public static Optional<String> missing() {
        for (String tool : List.of("ip", "unshare", "nsenter", "setpriv")) {
            if (Stream.of("/usr/bin/", "/usr/sbin/", "/bin/", "/sbin/").noneMatch(at -> Files.isExecutable(Path.of(at + tool)))) {
                return Optional.of(tool + " is missing" + INSTALL);
            }
        }
        try (Networks tried = new Networks(List.of("tried"))) {
            tried.run("tried", "ip", "link");
            return Optional.empty();
        } catch (IOException cannot) {
            return Optional.of("networks cannot be made (root, and the kernel's bridge and veth, are needed): "
                    + cannot.getMessage());
        }
    }

    /** What a command has to begin with to run on this host. */
    public List<String> on(String host) {
        return List.of("nsenter", "--target", Long.toString(hosts.get(host).pid()), "--net");
    }

    /** Runs a command on a host to its end. */
    public String run(String host, String... command) throws IOException {
        List<String> words = new ArrayList<>(on(host));
        words.addAll(List.of(command));
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException(String.join(" ", command) + " on " + host + ": " + output.strip());
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new IOException(ending);
        }
        return output;
    }

    public boolean has(String host, String address) throws IOException {
        return run(host, "ip", "-4", "address", "show").contains(" " + address + "/");
    }

    /** The hardware address of a host. */
    public String hardware(String host) throws IOException {
        String[] words = run(host, "ip", "-o", "link", "show", INTERFACE).split("\\s+");
        return words[List.of(words).indexOf("link/ether") + 1];
    }

    /** At which hardware address a host has an address in its table of neighbours. */
    public String neighbour(String host, String address) throws IOException {
        String[] words = run(host, "ip", "neighbour", "show", address).split("\\s+");
        int at = List.of(words).indexOf("lladdr");
        return at < 0 ? "nowhere" : words[at + 1];
    }

    /** What a web server says; empty if it does not answer within a second. */
    public String ask(String host, String address, int port, String path) {
        String script = "exec 3<>/dev/tcp/" + address + "/" + port + " && printf 'GET " + path
                + " HTTP/1.0\\r\\n\\r\\n' >&3 && tail -n 1 <&3";
        try {
            return run(host, "timeout", "1", "bash", "-c", script).strip();
        } catch (IOException noAnswer) {
            return "";
        }
    }

    private Process open(String name) throws IOException {
        Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo in; exec cat")
                .redirectErrorStream(true)
                .start();
        hosts.put(name, holder);
        int first = holder.getInputStream().read();
        if (first != 'i') {
            throw new IOException("a network namespace cannot be made: " + (char) first
                    + new String(holder.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        return holder;
    }

    @Override
    public void close() {
        hosts.values().forEach(Process::destroyForcibly);
    }
}
