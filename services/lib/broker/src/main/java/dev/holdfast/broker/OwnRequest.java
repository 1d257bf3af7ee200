package dev.holdfast.broker;

import java.net.InetAddress;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.controller.ControllerRequestContext;

/** A request to a part of Kafka in this process. It passes no socket and no authorizer. */
final class OwnRequest {

    private OwnRequest() {}

    /** What Kafka would know of it if it had come in on that listener. */
    static RequestContext context(ApiKeys request, String clientId, String listener) {
        return new RequestContext(
                new RequestHeader(request, request.latestVersion(), clientId, 0),
                "",
                InetAddress.getLoopbackAddress(),
                KafkaPrincipal.ANONYMOUS,
                new ListenerName(listener),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                false);
    }

    /** Of one that the controller gives up after that time. */
    static ControllerRequestContext toController(int withinMillis) {
        return new ControllerRequestContext(
                new RequestHeaderData(),
                KafkaPrincipal.ANONYMOUS,
                ControllerRequestContext.requestTimeoutMsToDeadlineNs(Time.SYSTEM, withinMillis));
    }
}
