package dev.holdfast.replication.transfer;

import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.host.process.OrdinaryShare;
import dev.holdfast.host.process.Priority;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.storage.promotion.NewerReplica;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.Resumable;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One connection on the target's side. */
final class Receiver {

    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private final ReplicaServer.Config config;
    private final VolumeDriver driver;
    private final NewerReplica newer;
    private final ReplicaFloors floors;
    private final InFlightReceives receives;
    private final Tunnel.Taker tunnels;
    private final Consumer<ReceiveEvent> events;
    private final Connection connection;
    private final AtomicLong taken = new AtomicLong();
    private DataOutputStream out;

    Receiver(
            ReplicaServer.Config config,
            VolumeDriver driver,
            NewerReplica newer,
            ReplicaFloors floors,
            InFlightReceives receives,
            Tunnel.Taker tunnels,
            Consumer<ReceiveEvent> events,
            Connection connection) {
        this.config = config;
        this.driver = driver;
        this.newer = newer;
        this.floors = floors;
        this.receives = receives;
        this.tunnels = tunnels;
        this.events = events;
        this.connection = connection;
    }

    /** @param room takes a place for a sender that is believed; false if there is none */
    void run(BooleanSupplier room) {
        try (StallWatch watch = new StallWatch(connection, config.stallLimit())) {
            out = new DataOutputStream(new BufferedOutputStream(connection.output()));
            DataInputStream in = new DataInputStream(new BufferedInputStream(connection.input(), Chunks.BUFFER));
            if (config.admission().isStranger(connection)) {
                refuse(watch, Refusal.Reason.GARBAGE, "replicas are accepted only over TLS, from a node's replication service");
                return;
            }
            greet(in, watch, room);
        } catch (IOException e) {
            // The other side is gone; what there was to say of it was an event.
        }
    }

    private void greet(DataInputStream in, StallWatch watch, BooleanSupplier room) throws IOException {
        Opening opening;
        try {
            opening = Wire.readOpening(in);
            // Now the owner waits, for the disk of this node.
            watch.waiting(false);
        } catch (IOException e) {
            String detail = watch.hasStalled()
                    ? "no hello within " + config.stallLimit().toMillis() + " ms"
                    : String.valueOf(e.getMessage());
            refuse(watch, Refusal.Reason.GARBAGE, detail);
            return;
        }
        Hello hello = opening.hello();
        if (!hello.target().equals(config.node()) || !hello.targetIncarnation().equals(config.incarnation())) {
            refuse(
                    watch, Refusal.Reason.WRONG_TARGET,
                    "meant for " + hello.target() + " " + hello.targetIncarnation() + ", this is " + config.node() + " "
                            + config.incarnation());
            return;
        }
        Optional<String> objection = config.admission().objection(connection, hello);
        if (objection.isPresent()) {
            // A reason that every release knows.
            refuse(watch, Refusal.Reason.GARBAGE, objection.get());
            return;
        }
        if (!room.getAsBoolean()) {
            refuse(watch, Refusal.Reason.BUSY, "too many connections");
            return;
        }
        if (opening instanceof Tunnel.Request request) {
            serve(request, watch);
            return;
        }
        try (InFlightReceives.Receive receive = receives.enter(hello.volume(), connection)) {
            receive(hello, in, watch, receive);
        }
    }

    /** The owner sends nothing before it has the answer, so no byte of the tunnel was read yet. */
    private void serve(Tunnel.Request request, StallWatch watch) throws IOException {
        try (Tunnel tunnel = new Tunnel(connection)) {
            Runnable serving;
            try (InFlightReceives.Receive _ = receives.enter(request.hello().volume(), connection)) {
                Optional<Refusal> refusal = admit(request.hello());
                if (refusal.isPresent()) {
                    throw new IOException(refusal.get().detail());
                }
                serving = tunnels.take(request, tunnel);
            } catch (IOException refused) {
                refuse(watch, Refusal.Reason.IO, Failure.describe(refused));
                return;
            }
            try {
                answer(new Answer.Accept(Optional.empty(), Optional.empty()));
            } finally {
                serving.run();
            }
        }
    }

    private void receive(Hello hello, DataInputStream in, StallWatch watch, InFlightReceives.Receive receive)
            throws IOException {
        Optional<Refusal> refusal = admit(hello);
        if (refusal.isPresent()) {
            refuse(watch, refusal.get().reason(), refusal.get().detail());
            return;
        }
        Optional<String> base;
        Optional<Resumable> rest;
        try {
            newer.keep(hello.volume(), hello.epoch(), hello.bases(), hello.ancestor())
                    .ifPresent(aside -> events.accept(new ReceiveEvent.Kept(hello, aside)));
            base = driver.newestCommon(hello.volume(), hello.bases()).map(StoredSnapshot::id);
            rest = driver.resumable(hello.volume());
        } catch (IOException | RuntimeException unreadable) {
            refuse(watch, Refusal.Reason.IO, Failure.describe(unreadable));
            return;
        }
        answer(new Answer.Accept(base, rest));
        long start = System.nanoTime();
        Thread ticker = Thread.ofVirtual().name("receive-ticker").start(this::tick);
        ReceiveOutcome outcome;
        // Only here, and not for a tunnel: a guest waits for the writes of its mirror.
        OrdinaryShare share = Priority.lowerThread();
        Chunks.In chunks = new Chunks.In(new WatchedInput(in, watch).asData(), bytes -> {
            progress(hello, bytes);
            share.rest();
        });
        try {
            outcome = driver.receive(hello.volume(), chunks, hello.epoch());
        } catch (RuntimeException unexpected) {
            // The owner shows it to people: a connection that ends without a word sends them to look at the network.
            outcome = new ReceiveOutcome.Failed(ReceiveOutcome.Reason.IO, Failure.describe(unexpected));
        } finally {
            ticker.interrupt();
        }
        conclude(
                hello, outcome, watch, receive, Duration.ofNanos(System.nanoTime() - start),
                rest.isPresent() ? Optional.empty() : base);
    }

    /** The floor comes before anything is read: a source below it is no owner any more. */
    private Optional<Refusal> admit(Hello hello) {
        try {
            ReplicaFloor asked =
                    new ReplicaFloor(hello.epoch(), ReplicaFloor.Purpose.RECEIVE, config.incarnation());
            return floors.file(hello.volume(), asked)
                    .map(floor -> new Refusal(
                            Refusal.Reason.EPOCH_TOO_LOW, "epoch " + hello.epoch() + ": the replica floor is " + floor));
        } catch (IllegalArgumentException e) {
            return Optional.of(new Refusal(Refusal.Reason.GARBAGE, e.getMessage()));
        } catch (IOException e) {
            return Optional.of(new Refusal(Refusal.Reason.IO, Failure.describe(e)));
        }
    }

    private void progress(Hello hello, long bytes) {
        taken.set(bytes);
        events.accept(new ReceiveEvent.Progress(hello, bytes));
    }

    private void tick() {
        try {
            while (true) {
                Thread.sleep(Pacing.quiet(config.stallLimit()));
                answer(new Answer.Working(taken.get()));
            }
        } catch (InterruptedException | IOException over) {
            // The receive has ended, or will find the connection gone.
        }
    }

    private void conclude(
            Hello hello,
            ReceiveOutcome outcome,
            StallWatch watch,
            InFlightReceives.Receive receive,
            Duration took,
            Optional<String> base)
            throws IOException {
        switch (outcome) {
            case ReceiveOutcome.Stored stored -> {
                events.accept(new ReceiveEvent.Stored(hello, stored.snapshot(), stored.bytes(), took, base));
                if (stored.unusable().isPresent()) {
                    fail(hello, ReceiveEvent.Cause.UNUSABLE,
                            config.node() + " holds the copy, but could not run on it: " + stored.unusable().get());
                } else {
                    answer(new Answer.Stored(stored.snapshot().id(), stored.bytes()));
                }
                // The owner notes the same meanwhile; until it has, it keeps the common one before.
                driver.noteCommon(hello.volume(), hello.source(), stored.snapshot().id());
                events.accept(new ReceiveEvent.Answered(hello.guest(), hello.volume()));
            }
            case ReceiveOutcome.Failed failed -> {
                ReceiveEvent.Cause cause = receive.wasKilled()
                        ? ReceiveEvent.Cause.KILLED
                        : watch.hasStalled() ? ReceiveEvent.Cause.STALLED : ReceiveEvent.Cause.of(failed.reason());
                fail(hello, cause, failed.detail());
            }
        }
        awaitEnd(watch);
    }

    private void fail(Hello hello, ReceiveEvent.Cause cause, String detail) throws IOException {
        events.accept(new ReceiveEvent.Failed(hello, cause, detail));
        answer(new Answer.Failed(cause.name(), detail));
    }

    private void refuse(StallWatch watch, Refusal.Reason reason, String detail) throws IOException {
        Refusal refusal = new Refusal(reason, detail);
        events.accept(new ReceiveEvent.Refused(connection.name(), refusal));
        answer(new Answer.Refuse(refusal));
        awaitEnd(watch);
    }

    /** A connection closed with bytes unread is reset, and the answer on its way may be lost with it. */
    private void awaitEnd(StallWatch watch) throws IOException {
        connection.endOutput();
        watch.limit(config.stallLimit().compareTo(FAREWELL) < 0 ? config.stallLimit() : FAREWELL);
        watch.waiting(true);
        byte[] ignored = new byte[64 * 1024];
        for (int reads = 0; reads < 1024 && connection.input().read(ignored) >= 0; reads++) {
            // Read on until the other side has seen the answer and closes.
            watch.moved();
        }
    }

    private synchronized void answer(Answer answer) throws IOException {
        Wire.write(out, answer);
    }
}
