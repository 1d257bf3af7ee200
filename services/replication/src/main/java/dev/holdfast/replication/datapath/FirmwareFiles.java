package dev.holdfast.replication.datapath;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.qemu.command.Tpm;
import dev.holdfast.qemu.command.UefiFiles;
import dev.holdfast.storage.capture.PinnedFile;
import dev.holdfast.storage.mirror.Change;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the changes of a machine's UEFI variables and TPM, which go through no drive of ours. For one thread at a time. */
public final class FirmwareFiles {
    private static final String TPM = Tpm.FOLDER + "/" + Tpm.STATE;
    private static final int PIECE = 4096;
    private static final int LARGEST = 16 << 20;
    /** A second write within a tick of the kernel's clock leaves the time as it is. */
    private static final Duration TICK = Duration.ofMillis(50);

    private final Path live;
    private final List<String> files;
    private final Map<String, FileTime> settled = new HashMap<>();
    private final Map<String, byte[]> sent = new HashMap<>();
    private final Change change = new Change();

    FirmwareFiles(Path live, List<String> files) {
        this.live = live;
        this.files = files;
    }

    /** Their names within the machine's volume. */
    public static List<String> of(MachineSpec machine) {
        return Stream.of(
                        machine.firmware() == MachineSpec.Firmware.UEFI ? UefiFiles.variablesOf(machine) : null,
                        machine.tpm() ? TPM : null)
                .filter(Objects::nonNull)
                .toList();
    }

    public static void requireReadable(Path live, MachineSpec machine) throws IOException {
        new FirmwareFiles(live, of(machine)).sendChanges(_ -> {});
    }

    /** Hands on what has changed since the last call, and says whether anything has. After a failure the next call makes up for it. */
    boolean sendChanges(Consumer<Change> changes) throws IOException {
        boolean any = false;
        for (String file : files) {
            try {
                if (!Files.getLastModifiedTime(live.resolve(file)).equals(settled.get(file))) {
                    any |= send(file, read(file), changes);
                }
            } catch (IOException unreadable) {
                settled.remove(file);
                // The TPM makes its file anew with each change. QEMU would go on writing to variables that have no
                // name.
                if (!(file.equals(TPM) && unreadable instanceof NoSuchFileException)) {
                    throw unreadable;
                }
            }
        }
        return any;
    }

    /** A snapshot may hold a state that was never sent, so differences do not complete it. */
    void forget() {
        settled.clear();
        sent.clear();
    }

    /** Until two readings agree: the firmware writes in place. */
    private byte[] read(String file) throws IOException {
        try (PinnedFile pinned = PinnedFile.of(live, file)) {
            FileTime time = Files.getLastModifiedTime(pinned.path());
            settled.put(
                    file,
                    Duration.between(time.toInstant(), Instant.now()).abs().compareTo(TICK) > 0 ? time : null);
            byte[] content = sent.get(file);
            byte[] before;
            do {
                before = content;
                try (InputStream in = Files.newInputStream(pinned.path())) {
                    content = in.readNBytes(LARGEST);
                }
            } while (!Arrays.equals(before, content));
            return content;
        }
    }

    private boolean send(String file, byte[] content, Consumer<Change> changes) throws IOException {
        byte[] before = sent.put(file, content);
        if (Arrays.equals(before, content)) {
            return false;
        }
        boolean isWhole = file.equals(TPM);
        int piece = isWhole ? content.length : PIECE;
        for (int at = 0; at < content.length; at += piece) {
            int end = Math.min(content.length, at + piece);
            if (isWhole || before == null || before.length < end || !Arrays.equals(before, at, end, content, at, end)) {
                changes.accept(change.set(
                        isWhole ? Change.Kind.REPLACE : Change.Kind.WRITE,
                        file,
                        at,
                        end - at,
                        new DataInputStream(new ByteArrayInputStream(content, at, end - at))));
            }
        }
        return true;
    }
}
