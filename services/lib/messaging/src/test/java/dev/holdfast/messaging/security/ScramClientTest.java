package dev.holdfast.messaging.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.junit.jupiter.api.Test;

/** Logins at Kafka's own SCRAM server, in memory. */
class ScramClientTest {

    private static final ScramMechanism SHA_512 = ScramMechanism.SCRAM_SHA_512;
    private static final String USER = "night,shift=1";
    private static final String PASSWORD = "grüne Tür";
    private static final int ITERATIONS = 4096;
    private static final byte[] NOTHING = {};

    private final SaltedPasswords passwords = new SaltedPasswords();
    private int derivations;

    @Test
    void manyLoginsDeriveTheSaltedPasswordOnce() throws Exception {
        ScramCredential stored = stored(PASSWORD, "salt", ITERATIONS);

        for (int login = 0; login < 3; login++) {
            logIn(client(PASSWORD), stored);
        }

        assertThat(derivations).isEqualTo(1);
    }

    @Test
    void aWrongPasswordIsRefusedAfterTheRightOneAndIsNotKept() throws Exception {
        ScramCredential stored = stored(PASSWORD, "salt", ITERATIONS);
        logIn(client(PASSWORD), stored);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> logIn(client("wrong"), stored)).hasMessageContaining("Invalid client credentials");
        }
        logIn(client(PASSWORD), stored);

        assertThat(derivations).isEqualTo(3);
    }

    @Test
    void aKeptPasswordIsRefusedOnceTheBrokerHasAnother() throws Exception {
        logIn(client(PASSWORD), stored(PASSWORD, "salt", ITERATIONS));

        assertThatThrownBy(() -> logIn(client(PASSWORD), stored("new", "salt", ITERATIONS)))
                .hasMessageContaining("Invalid client credentials");
    }

    @Test
    void anotherSaltOrIterationCountIsDerivedAgain() throws Exception {
        logIn(client(PASSWORD), stored(PASSWORD, "salt", ITERATIONS));
        logIn(client(PASSWORD), stored(PASSWORD, "pepper", ITERATIONS));
        logIn(client(PASSWORD), stored(PASSWORD, "salt", ITERATIONS + 1));

        assertThat(derivations).isEqualTo(3);
    }

    @Test
    void aForgedSignatureEndsTheLoginEvenWithAKeptPassword() throws Exception {
        ScramCredential stored = stored(PASSWORD, "salt", ITERATIONS);
        logIn(client(PASSWORD), stored);
        SaslClient client = client(PASSWORD);
        byte[] genuine = untilVerdict(client, server(stored));

        assertThatThrownBy(() -> client.evaluateChallenge(new ServerFinalMessage(null, new byte[64]).toBytes()))
                .isInstanceOf(SaslException.class)
                .hasMessageContaining("signature is wrong");
        assertThatThrownBy(() -> client.evaluateChallenge(genuine)).hasMessageContaining("already ended");
        assertThat(client.isComplete()).isFalse();
    }

    @Test
    void tooFewIterationsAreRefusedBeforeThePasswordIsUsed() throws Exception {
        SaslClient client = client(PASSWORD);
        String nonce = new ClientFirstMessage(client.evaluateChallenge(NOTHING)).nonce();

        assertThatThrownBy(() -> client.evaluateChallenge(offer(nonce, ITERATIONS - 1)))
                .isInstanceOf(SaslException.class)
                .hasMessageContaining("the minimum is 4096");
        assertThat(derivations).isZero();
    }

    @Test
    void theNonceOfAnotherLoginIsRefused() throws Exception {
        String other = new ClientFirstMessage(client(PASSWORD).evaluateChallenge(NOTHING)).nonce();
        SaslClient client = client(PASSWORD);
        client.evaluateChallenge(NOTHING);

        assertThatThrownBy(() -> client.evaluateChallenge(offer(other, ITERATIONS)))
                .hasMessageContaining("another login");
    }

    @Test
    void beyondTheLimitThePasswordConfirmedLongestAgoIsDropped() throws Exception {
        for (int number = 0; number < SaltedPasswords.LIMIT; number++) {
            use("password " + number);
        }
        use("password 0");
        use("one more");
        derivations = 0;

        use("password 0");
        assertThat(derivations).isZero();
        use("password 1");
        assertThat(derivations).isEqualTo(1);
    }

    @Test
    void kafkaGetsThisClientThoughItsOwnProviderIsInstalled() throws Exception {
        Subject subject = new Subject();
        new ScramLoginModule().initialize(subject, null, Map.of(), Map.of("username", USER, "password", PASSWORD));
        SaslClientCallbackHandler login = new SaslClientCallbackHandler();
        login.configure(Map.of(), SHA_512.mechanismName(), List.of());

        Credentials.NameAndPassword.typed(USER, PASSWORD, Path.of("authority.pem"))
                .settings();
        SaslClient client = Sasl.createSaslClient(
                new String[] {SHA_512.mechanismName()}, USER, "kafka", "a.holdfast", Map.of(), login);

        assertThat(client).isInstanceOf(ScramClient.class);
        Subject.callAs(subject, () -> {
            logIn(client, stored(PASSWORD, "salt", ITERATIONS));
            return null;
        });
    }

    private void use(String password) throws Exception {
        passwords.confirm(passwords.of(counting(), password, new byte[] {1}, 1));
    }

    private static void logIn(SaslClient client, ScramCredential stored) throws Exception {
        SaslServer server = server(stored);
        byte[] verdict = untilVerdict(client, server);
        assertThat(client.isComplete()).isFalse();
        assertThat(client.evaluateChallenge(verdict)).isNull();
        assertThat(client.isComplete()).isTrue();
        assertThat(server.getAuthorizationID()).isEqualTo(USER);
    }

    private static byte[] untilVerdict(SaslClient client, SaslServer server) throws SaslException {
        byte[] offer = server.evaluateResponse(client.evaluateChallenge(NOTHING));
        return server.evaluateResponse(client.evaluateChallenge(offer));
    }

    private static byte[] offer(String clientNonce, int iterations) {
        return new ServerFirstMessage(clientNonce, "server", "salt".getBytes(UTF_8), iterations).toBytes();
    }

    private SaslClient client(String password) throws NoSuchAlgorithmException {
        CallbackHandler login = questions -> {
            for (Callback question : questions) {
                if (question instanceof NameCallback name) {
                    name.setName(USER);
                } else if (question instanceof PasswordCallback secret) {
                    secret.setPassword(password.toCharArray());
                }
            }
        };
        return new ScramClient(login, counting(), passwords);
    }

    private ScramFormatter counting() throws NoSuchAlgorithmException {
        return new ScramFormatter(SHA_512) {
            @Override
            public byte[] hi(byte[] password, byte[] salt, int iterations) throws InvalidKeyException {
                derivations++;
                return super.hi(password, salt, iterations);
            }
        };
    }

    private static SaslServer server(ScramCredential stored) throws NoSuchAlgorithmException {
        return new ScramSaslServer(SHA_512, Map.of(), questions -> {
            for (Callback question : questions) {
                if (question instanceof ScramCredentialCallback credential) {
                    credential.scramCredential(stored);
                }
            }
        });
    }

    private static ScramCredential stored(String password, String salt, int iterations) throws Exception {
        ScramFormatter formatter = new ScramFormatter(SHA_512);
        byte[] bytes = salt.getBytes(UTF_8);
        return formatter.generateCredential(bytes, formatter.saltedPassword(password, bytes, iterations), iterations);
    }
}
