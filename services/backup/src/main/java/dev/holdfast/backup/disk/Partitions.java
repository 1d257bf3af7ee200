package dev.holdfast.backup.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads an MBR or a GPT with sectors of 512 bytes. Entries that begin outside the disk are left out. */
final class Partitions {

    private static final int SECTOR = 512;
    private static final int FIRST_ENTRY = 446;
    private static final int ENTRY = 16;
    private static final int PROTECTIVE = 0xee;
    private static final Set<Integer> EXTENDED = Set.of(0x05, 0x0f, 0x85);
    private static final int FIRST_LOGICAL = 5;
    private static final int MOST = 128;

    private final RawImage image;
    private final long sectors;
    private final List<Partition> found = new ArrayList<>();

    private record Slot(int type, long first, long count) {

        static Slot of(ByteBuffer sector, int index) {
            int at = FIRST_ENTRY + index * ENTRY;
            return new Slot(
                    sector.get(at + 4) & 0xff,
                    Integer.toUnsignedLong(sector.getInt(at + 8)),
                    Integer.toUnsignedLong(sector.getInt(at + 12)));
        }
    }

    private Partitions(RawImage image) throws IOException {
        this.image = image;
        this.sectors = Files.size(image.file()) / SECTOR;
    }

    static List<Partition> of(RawImage image) throws IOException {
        Partitions table = new Partitions(image);
        table.read();
        return table.found.isEmpty()
                ? List.of(new Partition(0, 0, Files.size(image.file()), Content.at(image, 0)))
                : List.copyOf(table.found);
    }

    private void read() throws IOException {
        Content whole = Content.at(image, 0);
        // Their boot sectors end as an MBR does.
        if (!image.holds(SECTOR - 2, "U\u00aa") || whole == Content.FAT || whole == Content.NTFS) {
            return;
        }
        ByteBuffer mbr = image.read(0, SECTOR);
        List<Slot> slots = List.of(Slot.of(mbr, 0), Slot.of(mbr, 1), Slot.of(mbr, 2), Slot.of(mbr, 3));
        if (slots.stream().anyMatch(slot -> slot.type() == PROTECTIVE) && image.holds(SECTOR, "EFI PART")) {
            readGpt();
            return;
        }
        for (int index = 0; index < slots.size(); index++) {
            Slot slot = slots.get(index);
            if (EXTENDED.contains(slot.type())) {
                readLogical(slot.first());
            } else if (slot.type() != 0) {
                add(index + 1, slot.first(), slot.count());
            }
        }
    }

    /** Each link of the chain names one partition, counted from itself, and the next link, counted from the first. */
    private void readLogical(long extended) throws IOException {
        long link = extended;
        for (int number = FIRST_LOGICAL; number <= MOST; number++) {
            ByteBuffer sector = image.read(link * SECTOR, SECTOR);
            add(number, link + Slot.of(sector, 0).first(), Slot.of(sector, 0).count());
            long next = extended + Slot.of(sector, 1).first();
            if (next == extended || next == link) {
                return;
            }
            link = next;
        }
    }

    private void readGpt() throws IOException {
        ByteBuffer header = image.read(SECTOR, SECTOR);
        long table = Math.clamp(header.getLong(72), 0, sectors) * SECTOR;
        int count = Math.clamp(header.getInt(80), 0, MOST);
        int size = Math.clamp(header.getInt(84), 128, 4096);
        for (int index = 0; index < count; index++) {
            ByteBuffer entry = image.read(table + (long) index * size, size);
            if (entry.getLong(0) != 0 || entry.getLong(8) != 0) {
                add(index + 1, entry.getLong(32), entry.getLong(40) - entry.getLong(32) + 1);
            }
        }
    }

    private void add(int number, long first, long count) throws IOException {
        if (first > 0 && first < sectors && count > 0) {
            found.add(new Partition(
                    number,
                    first * SECTOR,
                    Math.min(count, sectors - first) * SECTOR,
                    Content.at(image, first * SECTOR)));
        }
    }
}
