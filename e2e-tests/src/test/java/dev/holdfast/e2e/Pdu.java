package dev.holdfast.e2e;

import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.setup.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A switched PDU for the real fence_apc_snmp: snmpd with the outlets of an APC MasterSwitch. Each node hangs on two of them. */
final class Pdu implements AutoCloseable {

    static final Path SERVER = Path.of("/usr/sbin/snmpd");

    private static final String SECRET = "pdu";
    private static final String OUTLETS = ".1.3.6.1.4.1.318.1.1.4.4.2.1.3";
    private static final int PORT = 9161;
    private static final String ON = "1";

    /** pass_persist of snmpd.conf(5). An outlet reads 1 for on and 2 for off. The second to go off does so when its node is dead. */
    private static final String SCRIPT = """
            chassis() { (cd "machine-$(((outlet + 1) / 2))" && ./chassis "$@"); }
            while read -r request; do
              [ "$request" != PING ] || { echo PONG; continue; }
              read -r oid
              outlet=${oid##*.}
              if [ "$request" = set ]; then
                read -r _ value
                echo "$value" > "outlet-$outlet"
                if [ "$value" = 1 ]; then
                  [ "$(chassis get power)" = power:1 ] || chassis set power 1
                  until [ "$(chassis get power)" = power:1 ]; do sleep 0.02; done
                elif [ "$(cat "outlet-$((outlet + outlet % 2 * 2 - 1))")" = 2 ]; then
                  chassis set power 0
                  until [ "$(chassis get power)" = power:0 ]; do sleep 0.02; done
                fi
                echo DONE
              elif [ "$request" = get ] && [ -f "outlet-$outlet" ]; then
                printf '%s\\ninteger\\n%s\\n' "$oid" "$(cat "outlet-$outlet")"
              else
                echo NONE
              fi
            done
            """;

    private final LocalCluster cluster;
    private final Path folder;
    private final String address;
    private final String community = UUID.randomUUID().toString();
    private final Process server;

    /** Starts it with all outlets on, and gives each node its community. */
    Pdu(LocalCluster cluster, Bmcs bmcs) throws IOException {
        this.cluster = cluster;
        folder = Files.createDirectories(cluster.folder().root().resolve("pdu"));
        address = cluster.config().net().prefix() + ".201.1";
        for (String node : cluster.config().nodes()) {
            Files.createSymbolicLink(
                    folder.resolve("machine-" + cluster.config().idOf(node)),
                    bmcs.of(node).chassis().program().getParent());
            reset(node);
        }
        Path script = Files.writeString(folder.resolve("outlets.sh"), SCRIPT);
        Files.write(
                folder.resolve("pdu.conf"),
                List.of("rwcommunity " + community + " 127.0.0.0/8", "pass_persist " + OUTLETS + " /bin/sh " + script));
        ProcessBuilder command = new ProcessBuilder(
                        "setpriv",
                        "--pdeathsig",
                        "KILL",
                        SERVER.toString(),
                        "-f",
                        "-C",
                        "-c",
                        "pdu.conf",
                        "-Le",
                        "-I",
                        "pass_persist,vacm_conf",
                        "udp:" + address + ":" + PORT)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("snmpd.log").toFile());
        command.environment()
                .putAll(Map.of(
                        "MIBS",
                        "",
                        "SNMP_PERSISTENT_DIR",
                        folder.resolve("state").toString()));
        server = command.start();
    }

    /** The level "pdu" of that node, as one line of YAML. */
    String level(String node) {
        return "{name: pdu, agent: fence_apc_snmp, options: {ip: %s, ipport: %d, snmp_version: 2c}, secrets: {community: %s}, outlets: %s}"
                .formatted(address, PORT, SECRET, outletsOf(node));
    }

    /** Its outlets read as on and it has the right community. Nothing is started. */
    void reset(String node) throws IOException {
        for (int outlet : outletsOf(node)) {
            Files.writeString(folder.resolve("outlet-" + outlet), ON);
        }
        FenceSecrets.of(cluster.folder().node(node)).write(SECRET, community);
    }

    /** The agents of that node wait in vain from now on: SNMP answers a wrong community with nothing. */
    void ignore(String node) throws IOException {
        FenceSecrets.of(cluster.folder().node(node)).write(SECRET, "unknown");
    }

    boolean feedsTwice(String node) throws IOException {
        for (int outlet : outletsOf(node)) {
            if (!Files.readString(folder.resolve("outlet-" + outlet)).strip().equals(ON)) {
                return false;
            }
        }
        return true;
    }

    /** Requests wait until {@link #goOn}. */
    void standStill() throws IOException, InterruptedException {
        signal("STOP");
    }

    void goOn() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        Command.run(0, folder, List.of("sh", "-c", "kill -s " + name + " " + server.pid()));
    }

    private List<Integer> outletsOf(String node) {
        int second = 2 * cluster.config().idOf(node);
        return List.of(second - 1, second);
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
