package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.zfs.GuestState.Base;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.ZfsCapabilities;
import dev.holdfast.storage.zfs.command.ZfsStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/** An increment as ZFS makes it; its snapshot and its base are held until it is closed. */
final class ZfsIncrement implements Increment {

    /** From the last byte to the end of the command. */
    private static final Duration END = Duration.ofSeconds(30);

    private final GuestDatasets datasets;
    private final Snap snapshot;
    private final Optional<Base> base;
    private final StreamHead head;
    /** One for each stream, in their order. */
    private final List<List<String>> commands;
    private final List<Snap> held;
    private final AtomicBoolean closed = new AtomicBoolean();

    private ZfsIncrement(
            GuestDatasets datasets, Snap snapshot, Optional<Base> base, StreamHead head, List<List<String>> commands,
            List<Snap> held)
            throws IOException {
        this.datasets = datasets;
        this.snapshot = snapshot;
        this.base = base;
        this.head = head;
        this.commands = commands;
        this.held = held;
        datasets.holds.beginSending(held);
    }

    /** Encrypted blocks leave this node as they are, and the key stays here. */
    static ZfsIncrement whole(GuestDatasets datasets, GuestState state, Snap snapshot, Optional<Base> base)
            throws IOException {
        List<List<String>> commands = new ArrayList<>();
        List<StreamHead.Part> parts = new ArrayList<>();
        List<Snap> held = new ArrayList<>(state.tree(snapshot));
        base.flatMap(Base::snapshot).ifPresent(held::add);
        commands.add(command(datasets, state, snapshot, base));
        for (Child child : snapshot.children()) {
            Snap of = state.snapshot(child).orElseThrow();
            Optional<Base> from = base.flatMap(known -> state.baseOfChild(child, known));
            from.flatMap(Base::snapshot).ifPresent(held::add);
            commands.add(command(datasets, state, of, from));
            parts.add(new StreamHead.Part(child, from.map(Base::guid)));
        }
        StreamHead head = new StreamHead(
                parts.isEmpty() ? StreamHead.Kind.WHOLE : StreamHead.Kind.TREE, datasets.guest, base.map(Base::guid),
                snapshot.guid(), snapshot.identity().orElseThrow(), parts);
        return new ZfsIncrement(datasets, snapshot, base, head, commands, held);
    }

    /** @param token names everything itself, flags included */
    static ZfsIncrement rest(GuestDatasets datasets, Snap snapshot, String token) throws IOException {
        StreamHead head = new StreamHead(
                StreamHead.Kind.REST, datasets.guest, Optional.empty(), snapshot.guid(),
                snapshot.identity().orElseThrow(), List.of());
        return new ZfsIncrement(
                datasets, snapshot, Optional.empty(), head, List.of(List.of("zfs", "send", "-t", token)),
                List.of(snapshot));
    }

    private static List<String> command(GuestDatasets datasets, GuestState state, Snap snapshot, Optional<Base> base)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("zfs", "send"));
        command.addAll(flags(datasets.can(), state.partOf(snapshot).isEncrypted()));
        if (base.isPresent()) {
            command.addAll(List.of("-i", base.get().argument()));
        }
        command.add(snapshot.fullName());
        return command;
    }

    private static List<String> flags(ZfsCapabilities can, boolean encrypted) throws IOException {
        List<String> flags = new ArrayList<>();
        if (encrypted) {
            if (!can.rawSend()) {
                throw new IOException("an encrypted dataset must be sent raw, and this ZFS version cannot do that");
            }
            flags.add("-w");
            return flags;
        }
        if (can.largeBlocks()) {
            flags.add("-L");
        }
        if (can.embeddedBlocks()) {
            flags.add("-e");
        }
        if (can.compressedSend()) {
            flags.add("-c");
        }
        return flags;
    }

    @Override
    public StoredSnapshot snapshot() {
        return snapshot.stored();
    }

    @Override
    public Optional<String> base() {
        return base.map(Base::guid);
    }

    @Override
    public OptionalLong length() {
        return OptionalLong.empty();
    }

    @Override
    public OptionalLong estimate() {
        if (!datasets.can().estimates()) {
            return OptionalLong.empty();
        }
        try {
            long bytes = 0;
            for (List<String> command : commands) {
                bytes += estimate(datasets.zfs().run(asked(command))).orElseThrow();
            }
            return OptionalLong.of(bytes);
        } catch (IOException | NoSuchElementException unknown) {
            return OptionalLong.empty();
        }
    }

    /** The same command, which then says what it would do and sends nothing. */
    private static List<String> asked(List<String> command) {
        List<String> asked = new ArrayList<>(command);
        asked.addAll(2, List.of("-n", "-P"));
        return asked;
    }

    /** @param lines what it said */
    static OptionalLong estimate(List<String> lines) {
        return lines.stream()
                .map(line -> line.split("\\s+"))
                .filter(words -> words.length == 2 && words[0].equals("size") && words[1].matches("[0-9]{1,18}"))
                .mapToLong(words -> Long.parseLong(words[1]))
                .findFirst();
    }

    @Override
    public void writeTo(OutputStream stream) throws IOException {
        head.writeTo(stream);
        for (List<String> command : commands) {
            if (head.kind() == StreamHead.Kind.TREE) {
                Frames.Writer frames = new Frames.Writer(stream);
                send(command, frames);
                frames.end();
            } else {
                send(command, stream);
            }
        }
        stream.flush();
    }

    private void send(List<String> command, OutputStream to) throws IOException {
        try (ZfsStream sending = datasets.zfs().start(command)) {
            sending.input().close();
            copy(sending.output(), to);
            sending.finish(END);
        }
    }

    private static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[256 * 1024];
        for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
            to.write(buffer, 0, read);
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            try {
                datasets.holds.endSending(held);
            } catch (IOException left) {
                throw new UncheckedIOException(left);
            }
        }
    }
}
