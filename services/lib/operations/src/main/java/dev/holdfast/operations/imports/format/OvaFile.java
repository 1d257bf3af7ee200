package dev.holdfast.operations.imports.format;

import dev.holdfast.operations.imports.TextFile;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A machine in one file: a tar archive of an .ovf, its disks, and an .mf with their hashes. Disks are read in there. */
public final class OvaFile {

    private static final Pattern HASH = Pattern.compile("(?im)^\\s*(SHA-?(?:1|256|512))\\s*\\((.+?)\\)\\s*=\\s*([0-9a-f]{40,128})\\s*$");
    private static final int MOST_TEXT = 8 << 20;
    private static final int PIECE = 1 << 20;

    private final Path file;
    private final Map<String, TarIndex.Member> members;

    public OvaFile(Path file) {
        this.file = file;
        this.members = TarIndex.of(file);
    }

    public ForeignMachine read() {
        String description = named(".ovf").orElseThrow(() ->
                Failure.badInput(file + ": holds no .ovf. It is incomplete or not an exported machine"));
        return OvfFile.read(file + ": " + description, Xml.parse(file + ": " + description, text(description)), this::disk);
    }

    private Optional<DiskImage> disk(String href) {
        TarIndex.Member member = members.get(href);
        return member == null || member.length() == 0
                ? Optional.empty()
                : Optional.of(new DiskImage(file, ImageFormat.ofName(Path.of(href)), member.offset(), member.length()));
    }

    /** How much has to be read to check the hashes; 0 if there are none. */
    public long hashed() {
        return named(".mf").isEmpty() ? 0 : members.values().stream().mapToLong(TarIndex.Member::length).sum();
    }

    /**
     * Compares every file with its hash in the .mf, if there is one.
     *
     * @throws Failure naming the first that differs
     */
    public void checkHashes(LongConsumer done) {
        if (named(".mf").isEmpty()) {
            return;
        }
        long read = 0;
        for (Matcher line = HASH.matcher(text(named(".mf").get())); line.find();) {
            TarIndex.Member member = members.get(line.group(2).strip());
            if (member == null) {
                throw Failure.badInput(file + ": its .mf names " + line.group(2) + ", which is not in it: copy or download it again");
            }
            if (!hash(line.group(1), member, read, done).equalsIgnoreCase(line.group(3))) {
                throw Failure.badInput(file + ": " + line.group(2) + " does not match its hash in the .mf. Copy or download it again");
            }
            read += member.length();
        }
    }

    private String hash(String algorithm, TarIndex.Member member, long before, LongConsumer done) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm.toUpperCase().replaceFirst("SHA-?", "SHA-"));
            DiskImage content = new DiskImage(file, ImageFormat.RAW, member.offset(), member.length());
            for (long at = 0; at < member.length(); at += PIECE) {
                digest.update(content.bytes(at, PIECE));
                done.accept(before + at);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException unknown) {
            throw Failure.badInput(file + ": its .mf uses " + algorithm + ", which is unknown here");
        }
    }

    private Optional<String> named(String ending) {
        return members.keySet().stream().filter(name -> name.toLowerCase().endsWith(ending)).findFirst();
    }

    private String text(String name) {
        TarIndex.Member member = members.get(name);
        if (member.length() > MOST_TEXT) {
            throw Failure.badInput(file + ": " + name + " is larger than " + (MOST_TEXT >> 20) + " MiB, the limit for a machine "
                    + "description");
        }
        return TextFile.decode(new DiskImage(file, ImageFormat.RAW, member.offset(), member.length()).bytes(0, MOST_TEXT));
    }
}
