package dev.holdfast.backup.proof;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.host.process.GuestSecrets;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.spec.MaskedSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The specification of a backup, made fit to run as a copy. Whoever can add a backup wrote it, so it gets a secret or a disc of
 * this node only if the guest's present specification names the same one.
 */
final class CopySpec {

    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final GuestSpec stored;
    private final GuestSpec present;
    private final Placeholders values;
    private final GuestSecrets secrets = new GuestSecrets();
    private final Map<String, String> files = new HashMap<>();
    private final GuestSpec spec;

    /** @throws IOException if a secret's file cannot be used */
    CopySpec(GuestSpec stored, GuestSpec present, Prover.Host host, Settings settings) throws IOException, NotProven {
        this.stored = stored;
        this.present = present;
        this.values = Starter.values(
                stored, host.node(), host.holdfastLib().toAbsolutePath().toString(), host.allowedPrograms());
        // Both refuse a program that this node does not allow.
        stored.commandWith(values);
        if (stored.probe() instanceof ProbeSpec.Command probe) {
            values.command("probe.command", probe.command());
        }
        rememberPasswords();
        this.spec = stored.toBuilder()
                .set(GuestSpec::environment, environment())
                .set(GuestSpec::probe, probe(settings))
                .set(GuestSpec::maxDataLoss, null)
                .set(GuestSpec::network, null)
                .set(GuestSpec::runAs, null)
                .set(GuestSpec::limits, null)
                .set(GuestSpec::machine, machine())
                .set(GuestSpec::backup, null)
                .build();
    }

    /** As it runs in the sandbox. */
    GuestSpec spec() {
        return spec;
    }

    Placeholders values() {
        return values;
    }

    /** Whether the backup runs what the guest runs now. If not, nothing that the copy says may leave the node. */
    boolean isAsPresent() {
        return stored.command().equals(present.command())
                && stored.environment().equals(present.environment())
                && timed(stored.probe(), ProbeTiming.DEFAULT).equals(timed(present.probe(), ProbeTiming.DEFAULT));
    }

    String masked(String text) {
        return secrets.masked(text);
    }

    /** Writes the specification and its secrets into the folder that the copy sees as {@link Starter#GIVEN}. */
    void write(Path folder) throws IOException {
        Map<String, String> all = new HashMap<>(files);
        all.put(Starter.SPEC, GuestSpecText.yaml(spec));
        for (Map.Entry<String, String> file : all.entrySet()) {
            Path written = Files.writeString(folder.resolve(file.getKey()), file.getValue());
            Files.setPosixFilePermissions(written, PosixFilePermissions.fromString("rw-------"));
        }
    }

    private void rememberPasswords() throws IOException {
        List<String> passwords = new ArrayList<>();
        MaskedSpec.of(stored, password -> {
            passwords.add(password);
            return password;
        });
        for (String password : passwords) {
            if (!password.startsWith(Passwords.IN_FILE)) {
                secrets.value("password", password);
            }
        }
    }

    private Map<String, String> environment() throws IOException, NotProven {
        Map<String, String> environment = new HashMap<>(stored.environment());
        for (Map.Entry<String, String> variable : stored.environmentWith(values).entrySet()) {
            if (isNodesFile(variable.getValue())) {
                environment.put(variable.getKey(), handedOver("environment." + variable.getKey(), variable.getValue()));
            }
        }
        return environment;
    }

    private ProbeSpec probe(Settings settings) throws IOException, NotProven {
        ProbeTiming given = stored.probe().timing();
        Duration timeout = given.timeout().compareTo(settings.leastProbeTimeout()) > 0
                ? given.timeout()
                : settings.leastProbeTimeout();
        // A limit that was raised after a failed proof must count for that backup too.
        Duration startWithin = Collections.max(
                List.of(given.startWithin(), present.probe().timing().startWithin()));
        ProbeTiming timing = ProbeTiming.builder()
                .set(ProbeTiming::interval, INTERVAL)
                .set(ProbeTiming::timeout, timeout)
                .set(ProbeTiming::failuresBeforeDown, given.failuresBeforeDown())
                .set(ProbeTiming::startWithin, startWithin)
                .build();
        if (stored.probe() instanceof ProbeSpec.Sql sql && sql.password() != null && isNodesFile(sql.password())) {
            return sql.toBuilder()
                    .set(ProbeSpec.Sql::password, handedOver("probe.password", sql.password()))
                    .set(ProbeSpec.Sql::timing, timing)
                    .build();
        }
        return timed(stored.probe(), timing);
    }

    private static ProbeSpec timed(ProbeSpec probe, ProbeTiming timing) {
        return switch (probe) {
            case ProbeSpec.Tcp _ -> ProbeSpec.Tcp.DEFAULT.with(ProbeSpec.Tcp::timing, timing);
            case ProbeSpec.Rdp rdp -> rdp.with(ProbeSpec.Rdp::timing, timing);
            case ProbeSpec.Agent _ ->
                ProbeSpec.Agent.builder().set(ProbeSpec.Agent::timing, timing).build();
            case ProbeSpec.Command command ->
                ProbeSpec.Command.builder()
                        .set(ProbeSpec.Command::command, command.command())
                        .set(ProbeSpec.Command::timing, timing)
                        .build();
            case ProbeSpec.Http http -> http.with(ProbeSpec.Http::timing, timing);
            case ProbeSpec.Sql sql -> sql.with(ProbeSpec.Sql::timing, timing);
        };
    }

    /** A file of the volume is read in the sandbox. */
    private static boolean isNodesFile(String value) {
        return value.startsWith(Passwords.IN_FILE) && !value.startsWith(Passwords.IN_FILE + Starter.VOLUME + "/");
    }

    private String handedOver(String field, String reference) throws IOException, NotProven {
        boolean named = present.environmentWith(values).containsValue(reference)
                || present.probe() instanceof ProbeSpec.Sql sql && reference.equals(sql.password());
        if (!named) {
            throw new NotProven(field
                    + " of the backup names a secret's file that the guest does not name now: prove a newer backup");
        }
        String name = "secret-" + files.size();
        files.put(name, secrets.value(field, reference) + "\n");
        return Passwords.IN_FILE + Starter.GIVEN.resolve(name);
    }

    /** A disc outside the volume is not in the backup. The machine boots without it, unless it is still the guest's. */
    private MachineSpec machine() {
        MachineSpec machine = stored.machine();
        if (machine == null) {
            return null;
        }
        List<Path> discs = NamedPaths.discs(present);
        List<MachineDisk> disks = machine.disks().stream()
                .filter(disk -> !disk.file().startsWith("/") || discs.contains(Path.of(disk.file())))
                .toList();
        return machine.with(MachineSpec::disks, disks);
    }
}
