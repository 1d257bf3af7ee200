package dev.holdfast.lab.guest;

import dev.holdfast.cli.demo.DatabaseGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.lab.demo.KeptBranch;
import dev.holdfast.lab.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.hsqldb.server.Server;

/** The database that Holdfast brings; {@code infra/examples/guest.yaml} is the same one for use by hand. */
public final class ShopDatabase implements DemoGuest {

    private static final String NAME = "shop-db";
    private static final int PORT = 9092;

    @Override
    public String kind() {
        return "builtin";
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int port() {
        return PORT;
    }

    @Override
    public Optional<String> missing() {
        return Optional.empty();
    }

    @Override
    public LoadSettings load(String address, String run) {
        return LoadSettings.of(DatabaseGuest.url(address, PORT), run);
    }

    @Override
    public BitSet keptRows(Path aside, String run) throws IOException {
        return KeptBranch.rows(aside, run);
    }

    @Override
    public GuestSpec spec(String address, Path evidence, Duration interval) {
        ReplicationPolicy usual = ReplicationPolicy.DEFAULT;
        return GuestSpec.builder()
                .set(GuestSpec::name, NAME)
                .set(GuestSpec::command, List.of("${java}", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx128m", "-Xshare:auto",
                        "--enable-native-access=ALL-UNNAMED", "-cp", classPath(),
                        DatabaseGuest.class.getName(), "--volume=${volume}", "--address=${address}", "--port=${port}",
                        "--evidence=" + evidence))
                .set(GuestSpec::address, address)
                .set(GuestSpec::port, PORT)
                .set(GuestSpec::probe, ProbeSpec.Sql.builder()
                        .set(ProbeSpec.Sql::url, "jdbc:hsqldb:hsql://${address}:${port}/" + DatabaseGuest.NAME)
                        .set(ProbeSpec.Sql::user, DatabaseGuest.NAME)
                        .set(ProbeSpec.Sql::password, DatabaseGuest.NAME)
                        .set(ProbeSpec.Sql::query, "VALUES 1")
                        .build())
                .set(GuestSpec::replication, usual.toBuilder()
                        .set(ReplicationPolicy::interval, interval)
                        .set(ReplicationPolicy::keepTargets, usual.keep())
                        .build())
                .build();
    }

    /** The two jars it needs: to open all hundred of the folder takes most of a second, and that is outage. */
    public static String classPath() {
        return libraryOf(DatabaseGuest.class) + ":" + libraryOf(Server.class);
    }

    private static String libraryOf(Class<?> type) {
        Path library = Path.of(type.getProtectionDomain().getCodeSource().getLocation().getPath());
        return Files.isDirectory(library) ? library.toString() : "${holdfast.lib}/" + library.getFileName();
    }
}
