package dev.holdfast.qemu.command;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * What has to be the same where a machine goes on with its memory. QEMU itself takes a state into a machine with another
 * processor or one device more without a word.
 *
 * @param host QEMU, kernel and processor of the node, as a hash
 * @param machine its command line, as a hash, without what differs from node to node
 */
public record Likeness(String host, String machine) {

    static String hash(String text) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
