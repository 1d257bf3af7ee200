package dev.holdfast.qemu.monitor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The bitmaps in which QEMU notes the blocks that were written to a drive since a mark (docs/interop/bitmaps.rst of QEMU). */
public record DirtyBitmaps(MonitorDialog qemu, String device) {

    static final int BLOCK = 64 * 1024;

    /** QEMU's name for the bitmap of a mark. */
    public String name(String mark) {
        return "holdfast-" + device + "-" + mark;
    }

    /** The bytes that were written since each mark. */
    public Map<String, Long> written() throws IOException {
        Map<String, Long> written = new HashMap<>();
        for (QemuMessage bitmap : qemu.ask("query-block", "{}").innermost()) {
            bitmap.text("name")
                    .filter(name -> name.startsWith(name("")))
                    .ifPresent(name -> written.put(
                            name.substring(name("").length()),
                            bitmap.number("count").orElse(Long.MAX_VALUE)));
        }
        return written;
    }

    /** The action of a transaction that sets a mark. */
    public String adding(String mark) {
        return "{\"type\":\"block-dirty-bitmap-add\",\"data\":{\"node\":\"%s\",\"name\":\"%s\",\"granularity\":%d}}"
                .formatted(device, name(mark), BLOCK);
    }

    public void keepOnly(String kept) throws IOException {
        for (String mark : written().keySet()) {
            if (!mark.equals(kept)) {
                qemu.tell(
                        "block-dirty-bitmap-remove",
                        "{\"node\":\"%s\",\"name\":%s}".formatted(device, MonitorDialog.quoted(name(mark))));
            }
        }
    }

    /**
     * The written blocks by mark, of a machine that is about to end. QEMU gives them out only by NBD, and only of a bitmap that
     * no longer records, so each is copied.
     */
    public Map<String, BitSet> read(Path socket) throws IOException {
        Map<String, BitSet> blocks = new HashMap<>();
        for (String mark : written().keySet()) {
            String copy = "last-" + device + "-" + blocks.size();
            qemu.tell(
                    "nbd-server-start",
                    "{\"addr\":{\"type\":\"unix\",\"data\":{\"path\":%s}}}"
                            .formatted(MonitorDialog.quoted(socket.toString())));
            qemu.ask(
                    "block-dirty-bitmap-add",
                    "{\"node\":\"%s\",\"name\":\"%s\",\"granularity\":%d,\"disabled\":true}"
                            .formatted(device, copy, BLOCK));
            qemu.ask(
                    "block-dirty-bitmap-merge",
                    "{\"node\":\"%s\",\"target\":\"%s\",\"bitmaps\":[%s]}"
                            .formatted(device, copy, MonitorDialog.quoted(name(mark))));
            qemu.ask(
                    "block-export-add",
                    "{\"type\":\"nbd\",\"id\":\"%s\",\"name\":\"%1$s\",\"bitmaps\":[\"%1$s\"],\"node-name\":%s}"
                            .formatted(copy, MonitorDialog.quoted(node())));
            blocks.put(mark, NbdBitmap.read(socket, copy));
        }
        return blocks;
    }

    private String node() throws IOException {
        return qemu.ask("query-block", "{}").items().stream()
                .filter(drive -> drive.text("device").orElse("").equals(device))
                .flatMap(drive -> drive.textAt("/inserted/node-name").stream())
                .findFirst()
                .orElseThrow(() -> new IOException("QEMU has no drive " + device));
    }
}
