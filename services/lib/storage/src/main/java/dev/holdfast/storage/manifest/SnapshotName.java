package dev.holdfast.storage.manifest;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The id of a snapshot: {@code epoch-sequence-guid}, where the guid is half a SHA-256 over guest, epoch, sequence and
 * content. It is also the name of its directory, so that a listing reads in order, and 32 hex digits cannot be forged
 * into a path.
 */
public final class SnapshotName {

    private static final Pattern FORM = Pattern.compile("\\d{1,18}-\\d{1,18}-[0-9a-f]{32}");

    /** Of valid ids, by epoch and sequence. */
    public static final Comparator<String> OLDEST_FIRST =
            Comparator.<String>comparingLong(id -> Long.parseLong(id.split("-")[0])).thenComparingLong(id -> Long.parseLong(id.split("-")[1]));

    private SnapshotName() {}

    public static boolean isValid(String id) {
        return FORM.matcher(id).matches();
    }

    public static String derive(String guest, long epoch, long sequence, Form form, List<Entry> entries) {
        MessageDigest digest = Blocks.sha256();
        digest.update((guest + "\n" + epoch + "\n" + sequence + "\n").getBytes(StandardCharsets.UTF_8));
        OutputStream digesting = new DigestOutputStream(OutputStream.nullOutputStream(), digest);
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(digesting, Blocks.BLOCK))) {
            ManifestFormat.encodeEntries(form, entries, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String guid = HexFormat.of().formatHex(digest.digest(), 0, 16);
        return epoch + "-" + sequence + "-" + guid;
    }
}
