package dev.holdfast.node.commands;

import dev.holdfast.cluster.node.StatePrefix;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.WarmNode;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** One command in the node's process. Its output and its first write wait until the node is proven current and the caller confirms. */
final class CommandCall implements WarmNode {
    private static final Duration SIGN_OF_LIFE = Duration.ofMillis(500);
    /** Each other node sends a heartbeat at least once a second. */
    private static final Duration CURRENT_WITHIN = Duration.ofMillis(1200);

    private final CommandServer.Node node;
    private final SocketChannel caller;
    private final DataOutputStream frames;
    private final ByteArrayOutputStream heldBack = new ByteArrayOutputStream();
    private final CompletableFuture<Boolean> isCurrent = new CompletableFuture<>();
    private final CompletableFuture<Boolean> isConfirmed = new CompletableFuture<>();
    private final long calledNanos = System.nanoTime();
    private volatile boolean hasRead;
    private boolean isCommitted;

    CommandCall(CommandServer.Node node, SocketChannel caller) {
        this.node = node;
        this.caller = caller;
        this.frames = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(caller)));
    }

    /** Returns when the command has ended. A caller that leaves, as by Ctrl-C, interrupts it. */
    void run(Invocation invocation, CommandRunner runner) throws IOException {
        Thread command = Thread.currentThread();
        long seen = node.beats().count();
        Thread.ofVirtual().start(() -> showLife(seen));
        Thread.ofVirtual().start(() -> listen(command));
        PrintWriter out = new PrintWriter(new FrameWriter(Frame.OUT), true);
        PrintWriter err = new PrintWriter(new FrameWriter(Frame.ERR), true);
        OptionalInt code = runner.run(invocation, this, out, err);
        out.flush();
        err.flush();
        // Whatever has failed before the log was read may be due to this node, so the caller finds that out by itself.
        boolean isAnswer = code.isPresent() && hasRead && code.getAsInt() != ExitCode.NO_ANSWER;
        if (isConfirmed.getNow(false) || isAnswer && commit()) {
            send(
                    Frame.EXIT,
                    ByteBuffer.allocate(Integer.BYTES)
                            .putInt(code.orElseThrow())
                            .array());
        }
    }

    private void showLife(long seen) {
        try (caller) {
            send(Frame.WORKING, new byte[0]);
            isCurrent.complete(node.beats().awaitMoreThan(seen, System.nanoTime() + CURRENT_WITHIN.toNanos()));
            while (isCurrent.join()) {
                send(Frame.WORKING, new byte[0]);
                Thread.sleep(SIGN_OF_LIFE);
            }
        } catch (IOException | InterruptedException ended) {
            isCurrent.complete(false);
        }
    }

    private void listen(Thread command) {
        try {
            isConfirmed.complete(caller.read(ByteBuffer.allocate(1)) > 0);
            caller.read(ByteBuffer.allocate(1));
        } catch (IOException ended) {
            isConfirmed.complete(false);
        }
        command.interrupt();
    }

    /** False if the caller does not wait for this node any more. */
    private boolean commit() throws IOException {
        if (!isConfirmed.isDone() && isCurrent.join()) {
            send(Frame.READY, new byte[0]);
        }
        if (!isCurrent.join() || !isConfirmed.join()) {
            return false;
        }
        synchronized (this) {
            isCommitted = true;
            heldBack.writeTo(frames);
            heldBack.reset();
            frames.flush();
        }
        return true;
    }

    private synchronized void send(Frame frame, byte[] content) throws IOException {
        boolean waits = !isCommitted && (frame == Frame.OUT || frame == Frame.ERR);
        OutputStream to = waits ? heldBack : frames;
        to.write(frame.ordinal());
        to.write(content);
        to.flush();
    }

    @Override
    public String clusterId() {
        return node.clusterId();
    }

    @Override
    public Codecs codecs() {
        return node.codecs();
    }

    @Override
    public Optional<StatePrefix> state() {
        return node.watch().prefix();
    }

    @Override
    public List<String> liveVoters() {
        return node.watch().nodes().values().stream()
                .filter(NodeState::isLive)
                .map(NodeState::name)
                .toList();
    }

    @Override
    public boolean hasJustReadHeartbeat() {
        return isCurrent.join() && System.nanoTime() - calledNanos < CURRENT_WITHIN.toNanos();
    }

    @Override
    public void hasRead() {
        hasRead = true;
    }

    @Override
    public void beforeWrite() {
        try {
            if (!commit()) {
                throw Failure.noAnswer("the caller has left");
            }
        } catch (IOException ended) {
            throw Failure.noAnswer("the caller has left");
        }
    }

    private final class FrameWriter extends Writer {
        private final Frame frame;
        private final StringBuilder text = new StringBuilder();

        FrameWriter(Frame frame) {
            this.frame = frame;
        }

        @Override
        public void write(char[] characters, int offset, int length) {
            text.append(characters, offset, length);
        }

        @Override
        public void flush() throws IOException {
            byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            text.setLength(0);
            if (bytes.length > 0) {
                send(
                        frame,
                        ByteBuffer.allocate(Integer.BYTES + bytes.length)
                                .putInt(bytes.length)
                                .put(bytes)
                                .array());
            }
        }

        @Override
        public void close() throws IOException {
            flush();
        }
    }
}
