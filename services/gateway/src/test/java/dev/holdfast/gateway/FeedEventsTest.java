package dev.holdfast.gateway;

import static dev.holdfast.gateway.TestRequests.NOW;
import static dev.holdfast.gateway.TestRequests.VM;
import static dev.holdfast.gateway.TestRequests.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.reason.StoredReason;
import dev.holdfast.view.read.Occurrence;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FeedEventsTest {
    private static final String PASSWORD = "correct-horse";

    @Test
    void aDecisionIsACloudEventOfItsOwnType() throws IOException {
        JsonNode event =
                eventOf(new NodeEvent.NodeFenced("a", new Incarnation(1, 2), "it is silent"), null, Secrets.NONE);

        assertThat(Stream.of("specversion", "id", "source", "type", "subject", "time")
                        .map(name -> event.path(name).textValue()))
                .containsExactly(
                        "1.0", "42", "/holdfast/clinic", "dev.holdfast.NodeFenced", "a", "2027-01-04T12:00:00Z");
        assertThat(event.at("/data/node").textValue()).isEqualTo("a");
        assertThat(event.at("/data/decision").longValue()).isEqualTo(42);
    }

    @Test
    void neitherASpecificationNorAQuotedPasswordReachesTheFeed() throws IOException, InvalidRequest {
        GuestSpec spec = spec(VM + ",'environment':{'DB':'" + PASSWORD + "'}");
        String quoted = "cannot log in with " + PASSWORD;

        assertThat(eventOf(new GuestEvent.GuestDeclared("web-1", spec, false, List.of()), null, Secrets.NONE)
                        .toString())
                .doesNotContain(PASSWORD, "a.raw");
        assertThat(eventOf(
                                new ClusterEvent.CommandAnswered("c1", "web-1", false, quoted),
                                new StoredReason("quoted", List.of(quoted), quoted),
                                Secrets.of(spec))
                        .toString())
                .contains("cannot log in with (masked)")
                .doesNotContain(PASSWORD);
    }

    private static JsonNode eventOf(Event event, @Nullable StoredReason reason, Secrets secrets) throws IOException {
        Cause cause = new Cause(Rule.OPERATOR, new Position("operator.commands", 3), 7, List.of(), reason);
        Occurrence.Decided decided = new Occurrence.Decided(NOW, 99, new Decision(42, cause, event));
        return new ObjectMapper()
                .readTree(new FeedEvents("clinic").of(decided, secrets).value());
    }
}
