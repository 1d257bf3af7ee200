package dev.holdfast.encoding.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import org.junit.jupiter.api.Test;

/** The first release signs and verifies with the JDK, and its nodes run beside these during an upgrade. */
class RecordSignerTest {

    @Test
    void aSignatureIsTheOneThatTheJdkMakes() throws GeneralSecurityException {
        PrivateKey key = key("Ed25519");
        byte[] name = {'a'};
        byte[] value = new byte[300];
        Signature jdk = Signature.getInstance("Ed25519");
        jdk.initSign(key);
        jdk.update(SignedRecord.bytes("cluster", "topic", name, value));

        assertThat(new RecordSigner("cluster", key).sign("topic", name, value)).isEqualTo(jdk.sign());
    }

    @Test
    void aKeyOfTheOtherEdwardsCurveIsRefused() throws GeneralSecurityException {
        PrivateKey key = key("Ed448");

        assertThatIllegalArgumentException().isThrownBy(() -> new RecordSigner("cluster", key));
    }

    private static PrivateKey key(String algorithm) throws GeneralSecurityException {
        return KeyPairGenerator.getInstance(algorithm).generateKeyPair().getPrivate();
    }
}
