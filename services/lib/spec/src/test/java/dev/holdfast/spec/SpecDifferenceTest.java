package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpecDifferenceTest {

    private static final String MACHINE = """
            name: ward
            port: 80
            address: 10.77.0.50
            probe: {kind: tcp}
            machine:
              memory: 2GiB
              disks:
                - {file: system.raw, size: 20GiB}
                - {file: data.raw, size: 50GiB}
              network:
                - bridge: br0
            """;

    private static final String PROGRAM = """
            name: db
            port: 5432
            command: [run, --key, s3cret-1]
            environment: {LICENCE: s3cret-1, OLD: s3cret-1, SAME: s3cret}
            probe: {kind: sql, url: "jdbc:postgresql://db/s3cret-1", password: s3cret-1, query: select 1}
            """;

    private static List<String> between(String before, String after) {
        return SpecDifference.between(spec(before), spec(after));
    }

    private static GuestSpec spec(String text) {
        return ((GuestSpecReading.Accepted) GuestSpecFile.parse("test", text)).spec();
    }

    @Test
    void namesEachKeyWithBothValuesAlsoWhereOneIsTheDefault() {
        String changed = MACHINE.replace("2GiB", "4GiB").replace("50GiB", "60GiB")
                + "replication: {mode: synchronous}\nafter: [dns]\nbackup: {to: vault}";

        assertThat(between(MACHINE, changed))
                .containsExactlyInAnyOrder(
                        "machine.memory from 2GiB to 4GiB",
                        "machine.disks.1.size from 50GiB to 60GiB",
                        "replication.mode from snapshots to synchronous",
                        "after set to [dns]",
                        "backup.to set to vault");
        assertThat(between(changed, MACHINE)).contains("backup removed", "after removed (was [dns])");
        assertThat(between(MACHINE, MACHINE)).isEmpty();
    }

    @Test
    void aDiskThatMovesUpInItsListIsNotCalledChangedOrRemoved() {
        String changed =
                MACHINE.replace("    - {file: system.raw, size: 20GiB}\n", "").replace("50GiB", "60GiB");

        assertThat(between(MACHINE, changed))
                .containsExactly(
                        "machine.disks.0.size from 50GiB to 60GiB",
                        "machine.disks loses an entry (file system.raw, kind disk, bus virtio, size 20GiB)");
    }

    @Test
    void ofASecretOnlyTheKeyIsNamed() {
        assertThat(between(PROGRAM, PROGRAM.replace("-1", "-2").replace("OLD", "NEW")))
                .containsExactlyInAnyOrder(
                        "command replaced",
                        "environment.LICENCE replaced",
                        "environment.NEW set",
                        "environment.OLD removed",
                        "probe.url replaced",
                        "probe.password replaced");
    }

    @Test
    void manyChangesAreCounted() {
        String many = IntStream.range(0, 30).mapToObj(n -> "V" + n + ": x, ").collect(Collectors.joining());

        assertThat(between(PROGRAM, PROGRAM.replace("LICENCE", many + "LICENCE")))
                .hasSize(13)
                .endsWith("18 more");
    }
}
