package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks at this machine, and at files made for it. */
class InstalledTest {

    @TempDir
    Path folder;

    @Test
    void programsAndWholePathsAreWhatAGuestNeeds() {
        GuestSpec guest = guest("""
                command: [/bin/sh, -c, 'exec /opt/db/bin/server --data ${volume}/data --conf=/etc/db/db.conf >/dev/null']
                environment: {PATH: '/opt/db/bin:/usr/bin:/bin'}
                probe: {kind: command, command: [db-ping]}
                """);

        assertThat(Installed.paths(guest)).containsExactlyInAnyOrder(
                "db-ping", "/opt/db/bin/server", "/etc/db/db.conf", "/opt/db/bin");
    }

    @Test
    void whatIsThereIsToldFromWhatIsMissingWithoutRunningIt() throws Exception {
        Path program = Files.writeString(folder.resolve("program"), "#!/bin/sh\ntouch \"$0.ran\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        GuestSpec guest = guest("command: [" + program + ", /no/such/file, /usr/bin/id]\nuser: root\nprobe: {kind: tcp}\n");

        String text = Installed.text(List.of(guest));

        assertThat(text.lines()).first().asString().startsWith("libc\t\t\t");
        assertThat(text.lines()).contains("user\tdb\troot\t0:0", "path\tdb\t/no/such/file\tmissing");
        assertThat(text.lines()).anyMatch(line -> line.startsWith("path\tdb\t/usr/bin/id\tcoreutils "));
        assertThat(text.lines()).anyMatch(line -> line.startsWith("path\tdb\t" + program + "\tsha256 "));
        assertThat(folder.resolve("program.ran")).doesNotExist();
    }

    private static GuestSpec guest(String more) {
        return switch (GuestSpecFile.parse("db.yaml", "name: db\nport: 1\n" + more)) {
            case GuestSpecReading.Accepted accepted -> accepted.spec();
            case GuestSpecReading.Refused refused -> throw new AssertionError(refused.problems());
        };
    }
}
