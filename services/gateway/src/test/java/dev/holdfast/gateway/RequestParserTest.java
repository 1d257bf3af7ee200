package dev.holdfast.gateway;

import static dev.holdfast.gateway.TestRequests.VM;
import static dev.holdfast.gateway.TestRequests.declare;
import static dev.holdfast.gateway.TestRequests.parse;
import static dev.holdfast.gateway.TestRequests.refusalOf;
import static dev.holdfast.gateway.TestRequests.spec;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.encoding.input.Oversized;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RequestParserTest {
    private static final String STOP = "{\"request\":\"RequestStop\",\"guest\":\"web-1\",\"why\":\"Büro\"}";

    @Test
    void aRequestIsReadAsProgramsAndPeopleWriteIt() throws InvalidRequest {
        ProgramRequest expected =
                new ProgramRequest(null, "Büro", new OperatorCommand.RequestStop("web-1"), false, null);

        for (byte[] written : List.of(
                STOP.getBytes(UTF_8),
                ("\uFEFF" + STOP + "\r\n").getBytes(UTF_8),
                STOP.getBytes(StandardCharsets.UTF_16),
                STOP.getBytes(StandardCharsets.ISO_8859_1),
                STOP.replace(",", ",\r\n\t").getBytes(UTF_8),
                STOP.replace("RequestStop", "requeststop").getBytes(UTF_8),
                STOP.replace("{", "{\"id\":null,\"to\":null,").getBytes(UTF_8))) {
            assertThat(RequestParser.parse(written)).isEqualTo(expected);
        }
    }

    @Test
    void textStaysText() throws InvalidRequest {
        assertThat(
                        parse(
                                "{'request':'RequestStop','guest':'null','id':7,'why':'a: [b] #c \\u007f\\u0085\\n/\\\\ \\ud83d\\ude00'}"))
                .isEqualTo(new ProgramRequest(
                        "7",
                        "a: [b] #c \u007f\u0085\n/\\ \ud83d\ude00",
                        new OperatorCommand.RequestStop("null"),
                        false,
                        null));
    }

    @Test
    void theDefaultsAreThoseOfTheCommandLine() throws InvalidRequest {
        assertThat(parse("{'request':'Switchover','guest':'db'}").request())
                .isEqualTo(new OperatorCommand.Switchover("db", null));
        assertThat(parse("{'request':'BeginGuestMaintenance','guest':'db'}").request())
                .isEqualTo(new OperatorCommand.BeginGuestMaintenance("db", Duration.ofHours(1)));
        assertThat(spec(VM).stopGrace()).isEqualTo(GuestSpec.MACHINE_STOP_GRACE);
    }

    @Test
    void aRefusalNamesTheFieldAndKeepsTheId() {
        Map<String, String> fieldByRequest = Map.of(
                "'guest':'db'",
                "request",
                "'request':'ConfirmOff','node':'a'",
                "request",
                "'request':'RequestStop'",
                "guest",
                "'request':'RequestStop','guest':['db']",
                "guest",
                "'request':'RequestStop','guest':'db','force':true",
                "force",
                "'request':'Switchover','guest':'db','cold':'perhaps'",
                "cold",
                "'request':'BeginGuestMaintenance','guest':'db','duration':60",
                "duration",
                "'request':'DeclareGuest'",
                "spec",
                "'request':'DeclareGuest','spec':{" + VM.replace("1GiB", "lots") + "}",
                "spec.machine.memory",
                "'request':'RequestStop','guest':'db','why':'" + "x".repeat(1001) + "'",
                "why");

        fieldByRequest.forEach((request, field) -> {
            RequestAnswer answer = refusalOf(() -> parse("{'id':'r1'," + request + "}"));
            assertThat(answer.field()).as(request).isEqualTo(field);
            assertThat(answer.text()).as(request).startsWith(field + " ");
            assertThat(answer.requestId()).isEqualTo("r1");
        });
    }

    @Test
    void brokenJsonIsAnsweredWithItsPlaceAndWithoutItsText() {
        RequestAnswer answer = refusalOf(() -> parse("{'request':'RequestStop','why':hunter2}"));

        assertThat(answer.field()).isEqualTo("why");
        assertThat(answer.text()).contains("line 1, column").doesNotContain("hunter2");
        assertThat(refusalOf(() -> parse("{'guest':'a','guest':'b'}")).field()).isEqualTo("guest");
        assertThat(refusalOf(() -> RequestParser.parse(null)).text()).contains("must be a JSON object");
        assertThat(refusalOf(() -> parse("[".repeat(30_000))).text()).contains("not valid JSON");
        assertThat(refusalOf(() -> RequestParser.parse(Oversized.note("99999 bytes", null)))
                        .text())
                .contains("too large");
    }

    @Test
    void aWrongValueThatMayBeAPasswordIsNotQuoted() {
        assertThat(refusalOf(() -> declare(VM + ",'environment':{'KEY':'hunter2${'}"))
                        .text())
                .contains("spec.environment")
                .doesNotContain("hunter2");
    }

    @Test
    void noChangeOfARequestEndsInAnythingButARequestOrARefusal() {
        byte[] whole = ("{'id':'r1','request':'DeclareGuest','spec':{" + VM + "}}")
                .replace('\'', '"')
                .getBytes(UTF_8);
        Random random = new Random(74);
        Set<Boolean> outcomes = new HashSet<>();
        for (int round = 0; round < 2_000; round++) {
            byte[] changed = whole.clone();
            changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
            try {
                RequestParser.parse(changed);
                outcomes.add(true);
            } catch (InvalidRequest refused) {
                outcomes.add(false);
            }
        }

        assertThat(outcomes).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void theManualNamesEachRequest() throws IOException {
        assertThat(Files.readString(Path.of("../../docs/programs.md")))
                .contains(RequestParser.types().stream()
                        .map(type -> "`" + type + "`")
                        .toList());
    }
}
