package dev.holdfast.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OlderSchemaTest {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();

    @Test
    void targetsAreNotWrittenBeforeTheirSchemaIsInForce() {
        GuestSpecChange onTwo =
                change(spec(ProbeSpec.Tcp.DEFAULT, ReplicationPolicy.DEFAULT.with(ReplicationPolicy::targets, List.of("a", "b"))));

        assertThat(codec(RegisteredSchemas.ofFirstRelease(CATALOGUE)).carriesAllOf(onTwo)).isFalse();
        assertThat(codec(RegisteredSchemas.byContent(CATALOGUE, 1)).carriesAllOf(onTwo)).isTrue();
    }

    @Test
    void whatTheSchemaInForceWouldLeaveOutIsNoticedBeforeItIsWritten() {
        GuestSpec plain = spec(ProbeSpec.Tcp.DEFAULT);
        GuestSpec asUser = plain.with(GuestSpec::runAs, RunAs.builder().set(RunAs::user, "postgres").build());
        GuestSpec probed = spec(ProbeSpec.Command.builder()
                .set(ProbeSpec.Command::command, List.of("pg_isready"))
                .build());
        ValueCodec older = codec(RegisteredSchemas.ofFirstRelease(CATALOGUE));
        ValueCodec newest = codec(RegisteredSchemas.byContent(CATALOGUE, 1));

        assertThat(older.carriesAllOf(change(plain))).isTrue();
        assertThat(older.carriesAllOf(change(asUser))).isFalse();
        assertThat(older.carriesAllOf(change(probed))).isFalse();
        assertThat(List.of(plain, asUser, probed)).allMatch(spec -> newest.carriesAllOf(change(spec)));
    }

    private static ValueCodec codec(RegisteredSchemas inForce) {
        return new Codecs(SchemaIds.given(CATALOGUE, inForce)).of(TopicCatalogue.GUEST_SPECS);
    }

    private static GuestSpecChange change(GuestSpec spec) {
        return new GuestSpecChange("id", "who", "why", Instant.ofEpochMilli(1), spec);
    }

    private static GuestSpec spec(ProbeSpec probe) {
        return spec(probe, ReplicationPolicy.DEFAULT);
    }

    private static GuestSpec spec(ProbeSpec probe, ReplicationPolicy replication) {
        return GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::command, List.of("postgres"))
                .set(GuestSpec::port, 5432)
                .set(GuestSpec::probe, probe)
                .set(GuestSpec::replication, replication)
                .build();
    }
}
