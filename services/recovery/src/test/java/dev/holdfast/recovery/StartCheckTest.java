package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node says that it lacks, before the guest's volume is live there. */
class StartCheckTest {

    private static final String MACHINE = "machine: {accelerator: emulated, cpu: max, ";

    @TempDir
    private Path folder;

    private List<String> allowedPrograms;
    private final Lookups lookups = Lookups.fresh();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            command: ['/no/such/${node}']                                        | has no program /no/such/b
            command: [no-such-program]                                           | has no program no-such-program
            command: [/etc/passwd]                                               | has no program /etc/passwd
            command: [sh, /no/such.sh]                                           | has no file /no/such.sh
            command: [sh]; user: no-such-user                                    | has no user no-such-user
            command: [sh]; environment: {KEY: 'secret-file:/no/key'}                    | cannot use the secret file /no/key
            command: [sh]; probe: {kind: command, command: [/no/probe]}          | has no program /no/probe
            command: [sh]; volume: zfs                                           | does not keep volumes as ZFS
            """)
    void whatIsMissingIsNamed(String fields, String lack) {
        assertThat(ahead(fields.replace("; ", "\n"))).contains(lack);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: [sh, -c, 'exec /no/such']",
                "command: ['${volume}/bin/app', --log, /no/such]",
                "command: [./app]",
                "command: [sh, '${volume}/run.sh']",
                "command: [app]\nenvironment: {PATH: '/usr/bin:${volume}/bin'}",
                "command: [sh]\nenvironment: {KEY: 'secret-file:${volume}/key'}"
            })
    void whatLiesInTheVolumeComesWithIt(String fields) {
        assertThat(ahead(fields)).isEmpty();
    }

    @Test
    void aLinkIntoTheVolumeIsNoLack() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("opt"), folder.resolve("live/app"));

        assertThat(ahead("command: [" + link + "/bin/run]")).isEmpty();
    }

    @Test
    void aStartIsRefusedForWhatWasSaidAhead() {
        allowedPrograms = List.of("/bin/true");

        assertThat(ahead("command: [/bin/sh]")).contains("does not list /bin/sh in allowedPrograms");
        assertThatThrownBy(() -> start("command: [/bin/sh]")).isInstanceOf(InvalidGuestSpec.class);
        assertThatThrownBy(() -> start("command: [/bin/true]\nenvironment: {KEY: 'secret-file:/no/key'}"))
                .isInstanceOf(Lack.class)
                .hasMessageContaining("create it on every node");
    }

    @Test
    void aMachineNeedsItsBridgeItsTypeAndSomethingToBootFrom() {
        assumeTrue(QemuProgram.find().isPresent(), "QEMU is missing: apt-get install qemu-system-x86");
        String disc = "{file: /no/such.iso, kind: cdrom}";
        String machine = MACHINE + "memory: 64MiB, ";

        assertThat(ahead(machine + "disks: [{file: a.raw}, " + disc + "]}")).isEmpty();
        assertThat(ahead(machine + "disks: [" + disc + "]}")).contains("has no disc /no/such.iso");
        assertThat(ahead(machine + "disks: [{file: a.raw}], network: [{bridge: no-such-br}]}\naddress: 10.0.0.9"))
                .contains("has no bridge no-such-br");
        assertThat(ahead(machine + "disks: [{file: a.raw}], type: pc-q35-99.0}"))
                .contains("has a QEMU that does not know pc-q35-99.0");
    }

    @Test
    void memoryRefusesAStartAndIsLeftToTheForecastBefore() {
        assumeTrue(QemuProgram.find().isPresent(), "QEMU is missing: apt-get install qemu-system-x86");
        String huge = MACHINE + "memory: 4TiB, disks: [{file: a.raw}]}";

        assertThat(ahead(huge)).isEmpty();
        assertThatThrownBy(() -> start(huge)).isInstanceOf(Lack.class).hasMessageStartingWith("memory: ");
    }

    private Optional<String> ahead(String fields) {
        StartGuest order = order(fields);
        return new StartCheck(order.spec(), node().placeholders().apply(order), node(), lookups).ahead();
    }

    private void start(String fields) throws IOException {
        GuestProgram.of(order(fields), node());
    }

    private NodeFacts node() {
        return CheckedNode.in(folder, allowedPrograms, List::of);
    }

    private static StartGuest order(String fields) {
        GuestSpec spec = CheckedNode.spec("db", fields);
        return new StartGuest("db", 1, "b", CheckedNode.NOW, false, spec);
    }
}
