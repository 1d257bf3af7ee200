package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.VolumeKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaskedSpecTest {

    @ParameterizedTest
    @ValueSource(strings = {
        "db|--password=@@", "db|--requirepass|@@|--port|1", "java|-Ddb.password=@@", "/usr/bin/mysqladmin|-p@@|ping",
        "sh|-c|PGPASSWORD='@@' psql", "sh|-c|mariadb -u root -p@@ shop", "sh|-c|db --api-key @@ -v", "db|amqp://shop:@@@${address}/x",
        "sh|-c|psql -c \"ALTER USER x PASSWORD '@@'\"", "curl|-H|Authorization: Bearer @@",
    })
    void passwordsAreMaskedWhereverTheyStandAndComeBack(String command) {
        GuestSpec open = spec(command, "hunter2");

        assertThat(MaskedSpec.of(open)).isEqualTo(spec(command, Passwords.MASK));
        assertThat(MaskedSpec.restored(MaskedSpec.of(open).with(GuestSpec::address, "10.0.0.9"), open)).isEqualTo(open.with(GuestSpec::address, "10.0.0.9"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "db|--password-file=/etc/db", "psql|--no-password|shop", "db|-p5432|--bypass=1", "sh|-c|db --password=\"$PASSWORD\"",
        "db|http://${address}:${port}/a@b",
    })
    void whatIsNoPasswordStays(String command) {
        assertThat(MaskedSpec.of(spec(command, "x")).command()).containsExactly(command.split("\\|"));
    }

    @Test
    void aMaskNeverBecomesAPassword() {
        assertThatThrownBy(() -> MaskedSpec.restored(spec("db", Passwords.MASK), null))
                .hasMessageContainingAll("environment.PGPASSWORD", "--with-passwords");
        assertThatThrownBy(() -> MaskedSpec.restored(spec("db|--token=@@", Passwords.MASK), spec("db", "hunter2")))
                .hasMessageContaining("command");
    }

    private static GuestSpec spec(String command, String password) {
        Map<String, String> environment = Map.of("PGPASSWORD", password, "TZ", "UTC", "TOKEN", "secret-file:/etc/token");
        ProbeSpec probe = ProbeSpec.Sql.builder()
                .set(ProbeSpec.Sql::url, "jdbc:x://h/d?password=" + password + "&ssl=1")
                .set(ProbeSpec.Sql::user, "u")
                .set(ProbeSpec.Sql::password, password)
                .set(ProbeSpec.Sql::query, "VALUES 1")
                .build();
        return GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::command, List.of(command.replace("@@", password).split("\\|")))
                .set(GuestSpec::environment, environment)
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 5432)
                .set(GuestSpec::probe, probe)
                .build();
    }
}
