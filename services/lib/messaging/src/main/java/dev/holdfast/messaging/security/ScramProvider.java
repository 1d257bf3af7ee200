package dev.holdfast.messaging.security;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;

/**
 * Makes the Kafka clients of this process log in with {@link ScramClient}. Kafka has no setting for that: it takes the
 * client of the first security provider that offers the mechanism. This provider offers nothing else.
 */
final class ScramProvider extends Provider {

    private static final String NAME = "HoldfastScram";
    private static final String MECHANISM = ScramClient.MECHANISM.mechanismName();

    private ScramProvider() {
        super(NAME, "1", "SCRAM client that keeps salted passwords");
        Factory factory = new Factory(new SaltedPasswords());
        putService(new Service(this, "SaslClientFactory", MECHANISM, Factory.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) {
                return factory;
            }
        });
    }

    /** Puts it ahead of Kafka's provider, unless it is installed already. */
    static synchronized void install() {
        if (Security.getProvider(NAME) == null) {
            Security.insertProviderAt(new ScramProvider(), 1);
        }
    }

    private record Factory(SaltedPasswords passwords) implements SaslClientFactory {

        @Override
        public SaslClient createSaslClient(
                String[] mechanisms,
                String authorizationId,
                String protocol,
                String server,
                Map<String, ?> settings,
                CallbackHandler login)
                throws SaslException {
            if (!Arrays.asList(mechanisms).contains(MECHANISM)) {
                return null;
            }
            try {
                return new ScramClient(login, new ScramFormatter(ScramClient.MECHANISM), passwords);
            } catch (NoSuchAlgorithmException missing) {
                throw new SaslException("this Java runtime has no SHA-512", missing);
            }
        }

        @Override
        public String[] getMechanismNames(Map<String, ?> settings) {
            return new String[] {MECHANISM};
        }
    }
}
