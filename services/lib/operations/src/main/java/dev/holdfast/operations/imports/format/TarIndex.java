package dev.holdfast.operations.imports.format;

import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What is where in a tar archive (POSIX ustar, and sizes as GNU writes them). Nothing is unpacked. */
final class TarIndex {

    /** A file in it: its first byte, and how many there are. */
    record Member(long offset, long length) {}

    private static final int BLOCK = 512;
    private static final int MOST_MEMBERS = 1_000;
    private static final Pattern RECORD = Pattern.compile("[0-9]+ (?:(size)=([0-9]{1,18})|(path)=(.*))");

    private TarIndex() {}

    /** The files by their names, without folders. */
    static Map<String, Member> of(Path archive) {
        Map<String, Member> members = new LinkedHashMap<>();
        try (FileChannel file = FileChannel.open(archive)) {
            byte[] header = new byte[BLOCK];
            Map<String, String> extended = Map.of();
            for (long at = 0; at + BLOCK <= file.size(); ) {
                if (file.read(ByteBuffer.wrap(header), at) < BLOCK || header[0] == 0) {
                    break;
                }
                if (!new String(header, 257, 5, StandardCharsets.US_ASCII).equals("ustar") || members.size() >= MOST_MEMBERS) {
                    throw Failure.badInput(archive + ": not a readable tar archive. Check that the .ova is complete");
                }
                long size = extended.containsKey("size") ? Long.parseLong(extended.get("size")) : size(header);
                if (size < 0 || at + BLOCK + size > file.size()) {
                    throw Failure.badInput(archive + ": ends in the middle of " + name(header) + ": copy or download it again");
                }
                boolean isFile = header[156] == '0' || header[156] == 0;
                if (isFile) {
                    members.put(extended.getOrDefault("path", name(header)), new Member(at + BLOCK, size));
                }
                extended = header[156] == 'x' ? extended(file, at + BLOCK, size) : Map.of();
                at += BLOCK + (size + BLOCK - 1) / BLOCK * BLOCK;
            }
            return members;
        } catch (IOException unreadable) {
            throw Failure.badInput(archive + ": cannot be read: " + Reason.of(unreadable));
        }
    }

    /** What POSIX has no room for in the header of the next file: lines of {@code LENGTH NAME=VALUE}. */
    private static Map<String, String> extended(FileChannel file, long at, long size) throws IOException {
        ByteBuffer records = ByteBuffer.allocate((int) Math.min(size, 1 << 16));
        file.read(records, at);
        Map<String, String> values = new HashMap<>();
        for (String line : new String(records.array(), StandardCharsets.UTF_8).split("\n")) {
            Matcher record = RECORD.matcher(line);
            if (record.matches()) {
                values.put(record.group(1) == null ? "path" : "size", record.group(1) == null ? record.group(4) : record.group(2));
            }
        }
        return values;
    }

    private static String name(byte[] header) {
        String name = new String(header, 0, 100, StandardCharsets.UTF_8);
        int end = name.indexOf(0);
        return (end < 0 ? name : name.substring(0, end)).replaceFirst("^\\./", "");
    }

    /** In octal; above 8 GiB, GNU writes the number itself with the highest bit set. */
    private static long size(byte[] header) {
        if ((header[124] & 0x80) != 0) {
            return ByteBuffer.wrap(header, 128, 8).getLong();
        }
        String octal = new String(header, 124, 12, StandardCharsets.US_ASCII).replaceAll("[^0-7]", "");
        return octal.isEmpty() ? 0 : Long.parseLong(octal, 8);
    }
}
