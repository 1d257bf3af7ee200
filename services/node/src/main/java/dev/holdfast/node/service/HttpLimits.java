package dev.holdfast.node.service;

import dev.holdfast.messaging.security.ConnectionPlaces;
import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the node's HTTP port, which needs no login, within a small part of the heap. */
@NullMarked
final class HttpLimits implements NettyServerCustomizer {
    /** Three times the largest schema, which is the only body that a request needs. */
    static final int MOST_BODY_BYTES = 400 << 10;

    private static final int MOST_CONNECTIONS = 128;
    /** Those that send a large body, or have yet to take a large answer. */
    private static final int MOST_LARGE = 16;

    private static final int SMALL_BYTES = 16 << 10;

    private final ConnectionPlaces connections = new ConnectionPlaces(MOST_CONNECTIONS);
    private final ConnectionPlaces large = new ConnectionPlaces(MOST_LARGE);

    @Override
    public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
        if (role == ChannelRole.LISTENER) {
            return this;
        }
        return new NettyServerCustomizer() {
            @Override
            public void onStreamPipelineBuilt() {
                String address = channel.remoteAddress() instanceof InetSocketAddress from
                        ? from.getAddress().getHostAddress()
                        : "";
                ConnectionPlaces.Place place = connections.take(address, channel::close);
                channel.closeFuture().addListener(_ -> place.close());
                channel.pipeline()
                        .addAfter(
                                ChannelPipelineCustomizer.HANDLER_HTTP_SERVER_CODEC, null, new LargeMessages(address));
            }
        };
    }

    /** Holds a place from the start of a large message until the answer has left. */
    private final class LargeMessages extends ChannelDuplexHandler {
        private final String address;
        private ConnectionPlaces.@Nullable Place place;
        private long unsentBytes;

        LargeMessages(String address) {
            this.address = address;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpMessage head
                    && (HttpUtil.isTransferEncodingChunked(head)
                            || HttpUtil.getContentLength(head, 0L) > SMALL_BYTES)) {
                takePlace(context);
            }
            if (context.channel().isActive()) {
                context.fireChannelRead(message);
            } else {
                ReferenceCountUtil.release(message);
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            int bytes =
                    message instanceof HttpContent content ? content.content().readableBytes() : 0;
            unsentBytes += bytes;
            if (unsentBytes > SMALL_BYTES) {
                takePlace(context);
            }
            context.write(message, promise.unvoid().addListener(_ -> {
                unsentBytes -= bytes;
                if (unsentBytes == 0 && bytes > 0) {
                    freePlace();
                }
            }));
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            freePlace();
        }

        private void takePlace(ChannelHandlerContext context) {
            place = place == null ? large.take(address, context.channel()::close) : place;
        }

        private void freePlace() {
            if (place != null) {
                place.close();
                place = null;
            }
        }
    }
}
