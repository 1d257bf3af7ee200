package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.messaging.security.Role;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Requests and guests, written as short JSON with single quotes. */
final class TestRequests {
    static final Instant NOW = Instant.parse("2027-01-04T12:00:00Z");
    static final String VM =
            "'name':'web-1','port':80,'probe':{'kind':'http'},'machine':{'memory':'1GiB','disks':[{'file':'a.raw'}]}";

    private TestRequests() {}

    static ProgramRequest parse(String json) throws InvalidRequest {
        return RequestParser.parse(json.replace('\'', '"').getBytes(UTF_8));
    }

    static ProgramRequest declare(String fields) throws InvalidRequest {
        return parse("{'request':'DeclareGuest','spec':{" + fields + "}}");
    }

    static GuestSpec spec(String fields) throws InvalidRequest {
        return Objects.requireNonNull(declare(fields).guest()).spec();
    }

    static RequestRecord from(String account, Role role, String guests, long offset) {
        return new RequestRecord(
                account,
                new Program(
                        "0a1b2c3d", role, List.of(guests), NOW.plusSeconds(60).toString()),
                offset,
                null);
    }

    /** Work that must be refused. */
    interface Refused {
        void run() throws InvalidRequest;
    }

    static RequestAnswer refusalOf(Refused work) {
        try {
            work.run();
        } catch (InvalidRequest invalid) {
            return invalid.answer();
        }
        throw new AssertionError("it was not refused");
    }
}
