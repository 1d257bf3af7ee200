package dev.holdfast.console.manage;

import dev.holdfast.console.act.Acts;
import dev.holdfast.console.http.Call;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.iso.IsoTransfers;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.micronaut.websocket.WebSocketSession;
import io.micronaut.websocket.annotation.OnMessage;
import io.micronaut.websocket.annotation.OnOpen;
import io.micronaut.websocket.annotation.ServerWebSocket;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes an ISO image from a browser to the nodes. The browser sends it in pieces, and hears lines: "sent BYTES" from when the
 * nodes wait for it, "note TEXT", and at last "done TEXT" or "failed TEXT".
 */
@ServerWebSocket("/isos/socket")
@Requires(bean = Jobs.class)
final class IsoUploadSocket {

    private static final Logger LOG = LoggerFactory.getLogger(IsoUploadSocket.class);
    private static final String PIECES = "pieces";
    private static final int MOST_UPLOADS = 2;

    /** A compressed piece of 64 KiB can be a little larger than that. */
    private static final int LONGEST_FRAME = 80 << 10;

    private final Acts acts;
    private final Jobs jobs;
    private final Semaphore uploads = new Semaphore(MOST_UPLOADS);

    IsoUploadSocket(Acts acts, Jobs jobs) {
        this.acts = acts;
        this.jobs = jobs;
    }

    @OnOpen
    void open(WebSocketSession session, HttpRequest<?> http) {
        Request request = http.getAttribute(Request.ATTRIBUTE, Request.class).orElseThrow();
        Call call = http.getAttribute(Call.ATTRIBUTE, Call.class).orElseThrow();
        Executor loop = ((NettyHttpRequest<?>) http).getChannelHandlerContext().executor();
        Pieces pieces = new Pieces(() -> session.isOpen() && !request.visitor().hasLeft());
        session.put(PIECES, pieces);
        Thread.ofVirtual().name("upload").start(() -> {
            String result = result(session, call, request, pieces);
            pieces.close();
            if (session.isOpen()) {
                session.sendAsync(result).whenComplete((_, _) -> loop.execute(session::close));
            }
        });
    }

    @OnMessage(maxPayloadLength = LONGEST_FRAME)
    void take(byte[] piece, WebSocketSession session) {
        session.get(PIECES, Pieces.class).ifPresent(pieces -> pieces.add(piece));
    }

    private String result(WebSocketSession session, Call call, Request request, Pieces pieces) {
        if (!uploads.tryAcquire()) {
            return "failed This console runs " + MOST_UPLOADS + " uploads, which is the limit.";
        }
        try {
            // Browsers let any site open a WebSocket.
            call.requireToken(request.visitor().token());
            request.visitor().require(Role.ADMINISTRATE);
            return "done " + upload(session, request, pieces);
        } catch (Failure | Refusal refused) {
            return "failed " + refused.getMessage();
        } catch (RuntimeException unexpected) {
            if (session.isOpen()) {
                LOG.error("An upload failed", unexpected);
            }
            return "failed An unexpected error occurred. The console's log has it.";
        } finally {
            uploads.release();
        }
    }

    private String upload(WebSocketSession session, Request request, Pieces pieces) {
        String who = acts.nameOf(request);
        String bytes = request.parameter("bytes").orElse("");
        if (who.isEmpty() || !bytes.matches("[0-9]{1,18}")) {
            throw Failure.badInput("Your name or the size of the file is missing. Load the page again.");
        }
        try (ClusterAccess access = request.visitor().connect()) {
            OperationContext context = new OperationContext(
                    new Operator(access, who, "", Jobs.PATIENCE),
                    request.visitor()::connect,
                    jobs.data(),
                    new Lines(session));
            return new IsoTransfers(context)
                    .upload(request.parameter("name").orElse(""), Long.parseLong(bytes), pieces);
        }
    }

    private record Lines(WebSocketSession session) implements ProgressListener {

        private static final long TELLS_EVERY = 1 << 20;

        @Override
        public void accept(String line) {
            session.sendSync("note " + line);
        }

        @Override
        public Copy copy(String what, long bytes) {
            return done -> {
                if (done % TELLS_EVERY == 0 || done == bytes) {
                    session.sendSync("sent " + done);
                }
            };
        }
    }
}
