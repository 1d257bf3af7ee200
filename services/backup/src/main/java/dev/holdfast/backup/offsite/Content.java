package dev.holdfast.backup.offsite;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Bytes to be sent, with their checksums in hex. Whoever takes them checks those, so a file that changes meanwhile is refused. */
record Content(Source source, long size, String sha256, String md5) {

    /** Can be read more than once. */
    interface Source {
        InputStream open() throws IOException;
    }

    /** Follows no link. */
    static Content of(Path file) throws IOException {
        Source source = () -> Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
        MessageDigest sha256 = digest("SHA-256");
        MessageDigest md5 = digest("MD5");
        try (InputStream in = new DigestInputStream(new DigestInputStream(source.open(), sha256), md5)) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            return new Content(source, size, hex(sha256.digest()), hex(md5.digest()));
        }
    }

    static String sha256Of(InputStream in) throws IOException {
        MessageDigest sha256 = digest("SHA-256");
        new DigestInputStream(in, sha256).transferTo(OutputStream.nullOutputStream());
        return hex(sha256.digest());
    }

    static Content of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Content of(byte[] bytes) {
        return new Content(
                () -> new ByteArrayInputStream(bytes),
                bytes.length,
                hex(digest("SHA-256").digest(bytes)),
                hex(digest("MD5").digest(bytes)));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
