package dev.holdfast.lab.power;

import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The BMC of one node: OpenIPMI's ipmi_sim, which speaks IPMI on an address of the cluster's part of the loopback network. */
public final class Bmc implements AutoCloseable {

    static final String USER = "holdfast";
    static final int PORT = 9623;

    private static final String LAN = """
            name "bmc-%s"
            set_working_mc 0x20
              startlan 1
                addr %s %d
                priv_limit admin
                allowed_auths_admin none md2 md5 straight
                guid %032x
              endlan
              chassis_control "./%s"
              user 2 true "%s" "%s" admin 60 none md2 md5 straight
            """;
    private static final String BOARD = """
            mc_setbmc 0x20
            mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
            mc_enable 0x20
            """;

    private final Path folder;
    private final String address;
    private final Chassis chassis;
    private Process simulator;

    Bmc(LocalCluster cluster, String node, Path folder, String password, Duration delay) throws IOException {
        int id = cluster.config().idOf(node);
        this.folder = Files.createDirectories(folder);
        this.address = cluster.config().net().prefix() + ".200." + id;
        Files.writeString(
                folder.resolve("lan.conf"), LAN.formatted(node, address, PORT, id, Chassis.PROGRAM, USER, password));
        Files.writeString(folder.resolve("emu.conf"), BOARD);
        this.chassis = new Chassis(cluster, node, folder, delay);
    }

    public String address() {
        return address;
    }

    public Chassis chassis() {
        return chassis;
    }

    /** The BMC has power and answers. It ends with the calling thread at the latest. */
    public synchronized void plugIn() {
        if (simulator != null) {
            return;
        }
        try {
            simulator = new ProcessBuilder(
                            "setpriv",
                            "--pdeathsig",
                            "KILL",
                            "ipmi_sim",
                            "-c",
                            "lan.conf",
                            "-f",
                            "emu.conf",
                            "-s",
                            ".",
                            "-n")
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("ipmi_sim.log").toFile())
                    .start();
        } catch (IOException failed) {
            throw Failure.failed("ipmi_sim cannot be started: " + failed.getMessage(), failed);
        }
    }

    /** The BMC loses its power, as it does when the plug of its machine is pulled. */
    public synchronized void unplug() {
        if (simulator != null) {
            simulator.destroyForcibly().onExit().join();
            simulator = null;
        }
    }

    @Override
    public void close() {
        chassis.close();
        unplug();
    }
}
