package dev.holdfast.messaging.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Random;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Java's own cipher is the measure. */
class OpenSslCipherTest {
    private final Random random = new Random(1);
    private final Provider openSsl = new OpenSslProvider();
    private final Provider java = Security.getProvider("SunJCE");
    private final SecretKeySpec key = new SecretKeySpec(bytes(LibCrypto.KEY_BYTES), "ChaCha20");
    private final IvParameterSpec nonce = new IvParameterSpec(bytes(LibCrypto.NONCE_BYTES));
    private final byte[] header = bytes(5);

    @BeforeAll
    static void needsOpenSsl() {
        assumeTrue(Files.exists(Path.of("/usr/lib/x86_64-linux-gnu/libcrypto.so.3")), "needs the package libssl3");
    }

    @Test
    void itSealsAndOpensAsJavaDoesInEveryKindOfBuffer() throws GeneralSecurityException {
        for (int size : new int[] {0, 1, 15, 16, 17, 63, 64, 65, 4095, 4096, 4097, 16_385, 70_000}) {
            byte[] plain = bytes(size);
            byte[] sealed = cipher(java, Cipher.ENCRYPT_MODE).doFinal(plain);

            assertThat(cipher(openSsl, Cipher.ENCRYPT_MODE).doFinal(plain)).isEqualTo(sealed);
            assertThat(cipher(openSsl, Cipher.DECRYPT_MODE).doFinal(sealed)).isEqualTo(plain);
            for (int shift = -3; shift <= 3; shift += 3) {
                for (ByteBuffer buffer :
                        List.of(ByteBuffer.allocate(size + 30), ByteBuffer.allocateDirect(size + 30))) {
                    assertThat(within(buffer, shift, Cipher.ENCRYPT_MODE, plain))
                            .isEqualTo(sealed);
                    assertThat(within(buffer, shift, Cipher.DECRYPT_MODE, sealed))
                            .isEqualTo(plain);
                }
            }
        }
    }

    @Test
    void aChangeOfAnyByteIsRefusedAndRevealsNothing() throws GeneralSecurityException {
        byte[] sealed = cipher(java, Cipher.ENCRYPT_MODE).doFinal(bytes(40));
        for (byte[] part : List.of(sealed, header)) {
            for (int at = 0; at < part.length; at++) {
                byte[] output = new byte[40];
                part[at] ^= 1;

                assertThatThrownBy(() -> cipher(openSsl, Cipher.DECRYPT_MODE).doFinal(sealed, 0, sealed.length, output))
                        .isInstanceOf(AEADBadTagException.class);

                assertThat(output).containsOnly(0);
                part[at] ^= 1;
            }
        }
        assertThatThrownBy(() -> cipher(openSsl, Cipher.DECRYPT_MODE).doFinal(new byte[15]))
                .isInstanceOf(AEADBadTagException.class);
    }

    @Test
    void oneInitServesOneMessage() throws GeneralSecurityException {
        Cipher cipher = cipher(openSsl, Cipher.ENCRYPT_MODE);
        cipher.doFinal(bytes(1));

        assertThatThrownBy(() -> cipher.doFinal(bytes(1))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void onceInstalledItIsTheCipherThatTlsFinds() throws GeneralSecurityException {
        OpenSslProvider.install();
        try {
            assertThat(Cipher.getInstance(OpenSslProvider.CIPHER).getProvider()).isInstanceOf(OpenSslProvider.class);
        } finally {
            Security.removeProvider(openSsl.getName());
        }
    }

    /** Reads and writes in one buffer, as TLS does. */
    private byte[] within(ByteBuffer buffer, int shift, int mode, byte[] input) throws GeneralSecurityException {
        ByteBuffer from = buffer.put(5, input).slice(5, input.length);
        ByteBuffer to = buffer.duplicate().position(5 + shift);
        byte[] output = new byte[cipher(openSsl, mode).doFinal(from, to)];
        buffer.get(5 + shift, output);
        return output;
    }

    private Cipher cipher(Provider provider, int mode) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(OpenSslProvider.CIPHER, provider);
        cipher.init(mode, key, nonce);
        cipher.updateAAD(header);
        return cipher;
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
