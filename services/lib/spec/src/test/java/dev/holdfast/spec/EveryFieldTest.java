package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds for every field of a guest, also for a new one, without a change here. */
class EveryFieldTest {

    private static final Codecs CODECS = Codecs.derivingIds();
    private static final String PROGRAM = """
            name: db
            command: [db]
            address: 10.77.0.50/24
            interface: eth0
            port: 80
            user: db
            replication: {freeze: [quiesce]}
            backup: {to: vault, at: '01:00', zone: UTC}
            """;
    private static final String MACHINE = """
            name: vm
            port: 80
            machine: {memory: 1GiB, agent: true, disks: [{file: a.raw}], network: [{%s}]}
            probe: {kind: %s}
            """;
    private static final List<GuestSpec> GUESTS = Stream.of(
                    PROGRAM + "probe: {kind: tcp}",
                    PROGRAM + "probe: {kind: http}",
                    PROGRAM + "probe: {kind: sql, url: 'jdbc:hsqldb:a', query: VALUES 1}",
                    PROGRAM + "probe: {kind: command, command: [ready]}",
                    MACHINE.formatted("bridge: br0", "agent"),
                    MACHINE.formatted("forward: {80: 80}", "http"))
            .map(text -> ((GuestSpecReading.Accepted) GuestSpecFile.parse("sample", text)).spec())
            .toList();
    private static final GuestSpec WINDOWS = ((GuestSpecReading.Accepted) GuestSpecFile.parse("sample", """
            name: vm
            port: 80
            machine: {os: Windows, memory: 1GiB, firmware: UEFI, disks: [{file: a.raw, bus: scsi}]}
            probe: {kind: TCP}
            """)).spec();
    private static final List<Object> VALUES = List.of(
            "x",
            "/x",
            "10.77.0.51",
            "52:54:00:3a:91:07",
            "jdbc:hsqldb:b",
            true,
            false,
            2,
            20,
            300,
            3_000,
            2L << 30,
            Duration.ofSeconds(2),
            Duration.ofMinutes(20),
            Duration.ofHours(2),
            Duration.ofDays(2),
            List.of("a", "b"),
            Map.of("A", "b"),
            Map.of("81", 80));

    static Stream<Named<GuestKey>> keys() {
        return GuestKey.all().stream()
                .filter(key -> key.field().form().records().isEmpty())
                .distinct()
                .map(key -> Named.of(key.path(), key));
    }

    @ParameterizedTest
    @MethodSource("keys")
    void anotherValueComesBackFromYamlAndFromAvro(GuestKey key) {
        List<GuestSpec> changed = new ArrayList<>();
        for (GuestSpec guest :
                Stream.concat(GUESTS.stream(), Stream.of(WINDOWS)).toList()) {
            valuesFor(key.field())
                    .map(value -> (GuestSpec) withValue(guest, key.field(), value))
                    .filter(spec -> spec != null && !spec.equals(guest) && !isRefusedInAFile(spec, key))
                    .limit(key.field().component().getType().isEnum() ? Long.MAX_VALUE : 2)
                    .forEach(changed::add);
        }

        assertThat(changed).as("give a valid example in the field's doc").isNotEmpty();
        assertThat(changed).allSatisfy(spec -> {
            GuestSpecChange change = new GuestSpecChange("id", "who", "why", Instant.EPOCH, spec);
            assertThat(CODECS.of(TopicCatalogue.GUEST_SPECS).carriesAllOf(change))
                    .isTrue();
            // Beside a hook, the file has one timeout: that of the hook.
            if (spec.replication().hook() == null || spec.replication().hookTimeout() == null) {
                assertThat(reread(spec)).isEqualTo(new GuestSpecReading.Accepted(spec));
            }
        });
    }

    @Test
    void windowsHasLocalTimeAndNoFreezeUnlessItsFileSaysOtherwise() {
        assertThat(WINDOWS.machine().clock()).isEqualTo(MachineSpec.HardwareClock.LOCALTIME);
        assertThat(WINDOWS.machine().freeze()).isFalse();
    }

    @Test
    void theSchemaSaysOfEachKeyWhenItTakesEffectAndWhetherItIsSecret() {
        assertThat(GuestKey.all()).allSatisfy(GuestKey::properties);
    }

    /** Otherwise a guest that leaves the field out could not be declared before its schema is in force. */
    @ParameterizedTest
    @MethodSource("keys")
    void whatIsLeftOutOfTheFileHasTheDefaultOfTheSchema(GuestKey key) {
        Schema.Field avro = GuestFileReference.inSchema(key.field());
        if (avro.hasDefaultValue() && !key.field().isAlwaysWritten()) {
            Object inRecord = key.field().otherwise();
            assertThat(String.valueOf(inRecord instanceof Duration time ? (Object) time.toMillis() : inRecord))
                    .isEqualTo(avro.defaultVal() == JsonProperties.NULL_VALUE ? "null" : "" + avro.defaultVal());
        }
    }

    /** An older node proves the backups of a newer one, and refuses a key that it does not know. */
    @Test
    void aNewFieldIsNotWrittenWhileItHasItsDefault() throws IOException {
        String written = GUESTS.stream().map(GuestSpecText::yaml).collect(Collectors.joining("---\n"));

        assertThat(written).isEqualTo(Files.readString(Path.of("src/test/resources/written.yaml")));
    }

    private static GuestSpecReading reread(GuestSpec spec) {
        return GuestSpecFile.parse("written", GuestSpecText.yaml(spec));
    }

    /** A file has rules of its own, as for a time zone. */
    private static boolean isRefusedInAFile(GuestSpec spec, GuestKey key) {
        return reread(spec) instanceof GuestSpecReading.Refused refused
                && refused.problems().stream().allMatch(it -> it.field().equals(key.path()) && it.value() != null);
    }

    /** The usual values of its type, and the words of its doc. */
    private static Stream<?> valuesFor(Field field) {
        Class<?> type =
                MethodType.methodType(field.component().getType()).wrap().returnType();
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants());
        }
        Stream<String> words =
                Stream.of(GuestFileReference.inSchema(field).doc().split("[.,;:]?( |$)"));
        String entries = field.component().getGenericType().getTypeName();
        return Stream.concat(
                        VALUES.stream(),
                        words.flatMap(word -> Stream.of(
                                word, word.matches("\\d{1,9}") ? (Object) Integer.valueOf(word) : List.of(word))))
                .filter(type::isInstance)
                .filter(value -> !(value instanceof Map<?, ?> map)
                        || entries.endsWith(
                                map.values().iterator().next().getClass().getName() + ">"));
    }

    /** With that value wherever the field is; null if a record refuses it. */
    private static Record withValue(Record record, Field target, Object value) {
        RecordBuilder<?> values = RecordBuilder.from(record);
        for (Field field : RecordYaml.fields(record.getClass())) {
            Object now = values.get(field.name());
            if (field == target) {
                now = value;
            } else if (now instanceof Record inner) {
                now = Objects.requireNonNullElse(withValue(inner, target, value), inner);
            } else if (now instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Record first) {
                now = List.of(Objects.requireNonNullElse(withValue(first, target, value), first));
            } else if (field.form().records().contains(target.component().getDeclaringRecord())) {
                Record made = built(RecordYaml.builder(
                                target.component().getDeclaringRecord().asSubclass(Record.class))
                        .set(target.name(), value));
                now = made == null ? now : now instanceof List ? List.of(made) : made;
            }
            values.set(field.name(), now);
        }
        return built(values);
    }

    private static Record built(RecordBuilder<?> values) {
        try {
            return values.build();
        } catch (InvalidGuestSpec refused) {
            return null;
        }
    }
}
