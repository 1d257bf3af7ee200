package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/** What proves that whoever pauses or resumes the decision maker can read the node's folder. New at each start. */
public final class QuorumSecret {

    public static final String HEADER = "Authorization";

    static final String FILE = "quorum.secret";
    private static final String SCHEME = "Bearer ";

    private final byte[] expected;

    /** Makes a new one and files it for the node's user alone. */
    QuorumSecret(NodeFolder folder) throws IOException {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        Path file = folder.run().resolve(FILE);
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, secret + "\n");
        this.expected = (SCHEME + secret).getBytes(StandardCharsets.UTF_8);
    }

    /** The value of {@link #HEADER} for that node. One of the first release has no file, and asks for nothing. */
    public static String header(NodeFolder folder) throws IOException {
        Path file = folder.run().resolve(FILE);
        return SCHEME + (Files.exists(file) ? Files.readString(file).strip() : "none");
    }

    /** @param header null if there was none */
    boolean isIn(String header) {
        return header != null && MessageDigest.isEqual(expected, header.getBytes(StandardCharsets.UTF_8));
    }
}
