package dev.holdfast.guard.promise;

import dev.holdfast.lab.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;

/** The datagrams between guards. Each input is tried as it is, and with a true signature. */
@NullMarked
public final class DatagramTarget implements FuzzTarget {
    private static final int HMAC_BYTES = 32;

    @Override
    public List<byte[]> seeds() {
        return List.of(
                ByteBuffer.allocate(Datagram.BYTES).put(Long.BYTES, (byte) 1).array());
    }

    @Override
    public void parse(byte[] input, Path folder) throws GeneralSecurityException {
        if (Datagram.hasValidSize(ByteBuffer.wrap(input))) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(new byte[HMAC_BYTES], "HmacSHA256"));
            Datagram.read(ByteBuffer.wrap(input), mac);
            byte[] signed = input.clone();
            mac.update(signed, 0, signed.length - HMAC_BYTES);
            mac.doFinal(signed, signed.length - HMAC_BYTES);
            Datagram.read(ByteBuffer.wrap(signed), mac);
        }
    }
}
