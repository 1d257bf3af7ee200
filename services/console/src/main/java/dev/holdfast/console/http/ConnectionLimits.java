package dev.holdfast.console.http;

import dev.holdfast.messaging.security.ConnectionPlaces;
import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Closes connections that are too many, or too slow to send a request or to take an answer. */
final class ConnectionLimits implements NettyServerCustomizer {

    static final int MOST_CONNECTIONS = 500;

    private final ConnectionPlaces connections = new ConnectionPlaces(MOST_CONNECTIONS);
    private final Duration requestWithin;
    private final Duration writeWithin;
    private volatile Channel listener;

    ConnectionLimits(Duration requestWithin, Duration writeWithin) {
        this.requestWithin = requestWithin;
        this.writeWithin = writeWithin;
    }

    /** Until now connections have waited in the kernel. */
    void accept() {
        listener.config().setAutoRead(true);
    }

    @Override
    public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
        if (role == ChannelRole.LISTENER) {
            listener = channel;
            channel.config().setAutoRead(false);
            return this;
        }
        return new NettyServerCustomizer() {
            @Override
            public void onStreamPipelineBuilt() {
                limit(channel);
            }
        };
    }

    private void limit(Channel connection) {
        String address = connection.remoteAddress() instanceof InetSocketAddress from
                ? from.getAddress().getHostAddress()
                : "";
        ConnectionPlaces.Place place = connections.take(address, connection::close);
        connection.closeFuture().addListener(_ -> place.close());
        String codec = ChannelPipelineCustomizer.HANDLER_HTTP_SERVER_CODEC;
        connection
                .pipeline()
                .addAfter(codec, null, new RequestTimeout())
                .addAfter(codec, null, new WriteTimeoutHandler(writeWithin.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** Counts while it is the browser's turn. Micronaut's idle timeout begins anew with each byte. */
    private final class RequestTimeout extends ChannelDuplexHandler {

        private int unanswered;
        private Future<?> alarm;

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            count(context, 0);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            alarm.cancel(false);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof LastHttpContent) {
                count(context, 1);
            }
            context.fireChannelRead(message);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            boolean isInterim =
                    message instanceof HttpResponse head && head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
            boolean isEnd = message instanceof LastHttpContent && !isInterim;
            context.write(message, isEnd ? promise.unvoid().addListener(_ -> count(context, -1)) : promise);
        }

        private void count(ChannelHandlerContext context, int requests) {
            unanswered += requests;
            if (alarm != null) {
                alarm.cancel(false);
            }
            if (unanswered <= 0 && !context.isRemoved()) {
                alarm = context.executor()
                        .schedule(() -> context.close(), requestWithin.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }
}
