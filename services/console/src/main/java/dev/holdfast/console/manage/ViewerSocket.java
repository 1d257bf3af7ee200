package dev.holdfast.console.manage;

import dev.holdfast.console.act.Acts;
import dev.holdfast.console.http.Call;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.live.Readings;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.terminal.Viewer;
import dev.holdfast.view.Failure;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.ClusterAccess;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.micronaut.websocket.CloseReason;
import io.micronaut.websocket.WebSocketSession;
import io.micronaut.websocket.annotation.OnMessage;
import io.micronaut.websocket.annotation.OnOpen;
import io.micronaut.websocket.annotation.ServerWebSocket;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Passes bytes between a browser and the screen or serial line of a machine, until the session ends or the machine leaves its node. */
@ServerWebSocket("/view/socket")
@Requires(bean = Jobs.class)
final class ViewerSocket {

    private static final String KEYS = "keys";
    private static final int MOST_VIEWERS = 32;
    private static final int MOST_WAITING = 256;
    private static final int ENDED = 4000;
    private static final int LONGEST_REASON = 120;

    /** What a browser has sent and the machine has not got yet, and the event loop that reads it. */
    private record Keys(BlockingQueue<byte[]> waiting, Executor loop) {}

    private final Readings readings;
    private final Acts acts;
    private final Semaphore viewers = new Semaphore(MOST_VIEWERS);

    ViewerSocket(Readings readings, Acts acts) {
        this.readings = readings;
        this.acts = acts;
    }

    @OnOpen
    void open(WebSocketSession session, HttpRequest<?> http) {
        Keys keys = new Keys(
                new LinkedBlockingQueue<>(MOST_WAITING),
                ((NettyHttpRequest<?>) http).getChannelHandlerContext().executor());
        session.put(KEYS, keys);
        Request request = http.getAttribute(Request.ATTRIBUTE, Request.class).orElseThrow();
        Call call = http.getAttribute(Call.ATTRIBUTE, Call.class).orElseThrow();
        if (!viewers.tryAcquire()) {
            end(session, "this console has " + MOST_VIEWERS + " viewers, which is the limit");
            return;
        }
        Thread.ofVirtual().name("viewer").start(() -> {
            String reason = "the connection has ended";
            try {
                // Browsers let any site open a WebSocket.
                call.requireToken(request.visitor().token());
                relay(session, request, keys);
            } catch (Failure | Refusal refused) {
                reason = refused.getMessage();
            } catch (IOException | RuntimeException cut) {
                // The browser connects again.
            } finally {
                viewers.release();
                end(session, reason);
            }
        });
    }

    @OnMessage
    void take(byte[] message, WebSocketSession session) {
        if (!session.get(KEYS, Keys.class).orElseThrow().waiting().offer(message)) {
            end(session, "the machine takes no input");
        }
    }

    private void relay(WebSocketSession session, Request request, Keys keys) throws IOException {
        GuestAction what = ViewKind.of(request) == ViewKind.SCREEN ? GuestAction.SCREEN : GuestAction.SERIAL;
        String guest = request.parameter("guest").orElse("");
        String who = acts.nameOf(request);
        if (who.isEmpty()) {
            throw Failure.failed("load this page again");
        }
        // Asked here first: a browser that waits for a failover must not fill the log.
        Runner runner = runner(guest).orElseThrow(() -> Failure.failed(guest + " is not running on a live node"));
        Duplex machine;
        try (ClusterAccess access = request.visitor().connect()) {
            machine = new Viewer(new Operator(access, who, "", Jobs.PATIENCE), guest).open(what);
        }
        BooleanSupplier goesOn = () -> session.isOpen()
                && !request.visitor().hasLeft()
                && request.visitor().role() != Role.LOOK
                && runner(guest).orElse(runner).equals(runner);
        Thread.ofVirtual().name("viewer-keys").start(() -> type(session, keys, machine, goesOn));
        try (machine) {
            // Tells the page that it is connected: a serial line may stay silent.
            session.sendSync(new byte[0]);
            byte[] bytes = new byte[1 << 15];
            for (int read = machine.in().read(bytes);
                    read >= 0;
                    read = machine.in().read(bytes)) {
                session.sendSync(Arrays.copyOf(bytes, read));
            }
        }
    }

    private static void type(WebSocketSession session, Keys keys, Duplex machine, BooleanSupplier goesOn) {
        try (machine) {
            while (goesOn.getAsBoolean()) {
                byte[] typed = keys.waiting().poll(1, TimeUnit.SECONDS);
                if (typed == null) {
                    session.sendPingAsync(new byte[0]);
                } else {
                    machine.out().write(typed);
                }
            }
        } catch (IOException | InterruptedException | RuntimeException ended) {
            // Closing the machine's side ends the other direction too.
        }
    }

    private Optional<Runner> runner(String guest) {
        return Optional.ofNullable(readings.now().overview())
                .map(Overview::state)
                .flatMap(state -> Stream.ofNullable(state.guests().get(guest))
                        .filter(known -> !(known.phase() instanceof GuestPhase.Starting))
                        .flatMap(known -> known.runners().stream().filter(runner -> !known.isPassiveOn(runner.node())))
                        .filter(runner -> state.node(runner.node()).isLive())
                        .findFirst());
    }

    /**
     * A reason may have 123 bytes (RFC 6455). Closed from another thread, the session can still read the browser's answer and
     * answer that again. Chromium then drops the reason.
     */
    private static void end(WebSocketSession session, String reason) {
        String plain = reason.replaceAll("[^ -~]", "?");
        CloseReason close = new CloseReason(ENDED, plain.substring(0, Math.min(plain.length(), LONGEST_REASON)));
        session.get(KEYS, Keys.class).orElseThrow().loop().execute(() -> session.close(close));
    }
}
