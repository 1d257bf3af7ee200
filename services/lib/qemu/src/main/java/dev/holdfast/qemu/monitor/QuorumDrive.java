package dev.holdfast.qemu.monitor;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Puts QEMU's driver quorum below a running drive, and takes it out again. With it, a write or flush is done only when the file
 * and the relay both have done it (rule M1); reads go to the file. Each can be repeated after a cut at any step, and leaves the
 * relay out for a moment.
 *
 * <p>That driver passes on zeroes that may unmap, and drops discards (block/quorum.c of QEMU). The drivers that give a discard to two
 * children, the job mirror and blklogwrites, write to one after the other, which would slow every commit.
 */
public record QuorumDrive(MonitorDialog qemu, String device, Path file) {
    /** The name of a drive's topmost node, which keeps the dirty bitmaps. */
    public static String nodeOf(String device) {
        return "raw-" + device;
    }

    /** While the relay is away, requests wait for it: for the longest time that QEMU takes. */
    public void attach(Path relay, String export) throws IOException {
        unlock();
        qemu.ask("blockdev-add", """
                {"driver":"quorum","node-name":"both-%s","vote-threshold":2,"read-pattern":"fifo","discard":"unmap",\
                "children":["file-%1$s",{"driver":"nbd","server":{"type":"unix","path":%s},"export":"%s",\
                "reconnect-delay":4294967295}]}""".formatted(device, MonitorDialog.quoted(relay.toString()), export));
        use("both");
        delete("unlocked");
    }

    /** The relay has to answer meanwhile. */
    public void detach() throws IOException {
        unlock();
        use("file");
        delete("unlocked");
    }

    /** The driver shares its children with no other writer, so the drive uses a second descriptor in between. */
    private void unlock() throws IOException {
        open("unlocked", "off");
        use("unlocked");
        delete("both");
        open("file", "on");
    }

    private void open(String role, String locking) throws IOException {
        String node = """
                {"driver":"file","node-name":"%s-%s","filename":%s,"locking":"%s","discard":"unmap","drop-cache":false}""";
        qemu.tell("blockdev-add", node.formatted(role, device, MonitorDialog.quoted(file.toString()), locking));
    }

    private void use(String role) throws IOException {
        String options = """
                {"options":[{"driver":"raw","node-name":"%s","file":"%s-%s","discard":"unmap"}]}""";
        qemu.ask("blockdev-reopen", options.formatted(nodeOf(device), role, device));
    }

    private void delete(String role) throws IOException {
        qemu.tell("blockdev-del", "{\"node-name\":\"%s-%s\"}".formatted(role, device));
    }
}
