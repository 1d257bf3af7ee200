package dev.holdfast.messaging.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;

/** How a client proves to the brokers who it is. */
public sealed interface Credentials {

    /** What is added to the settings of a client. */
    Map<String, Object> settings();

    /** In a cluster without access control: everybody may do everything. */
    record None() implements Credentials {

        @Override
        public Map<String, Object> settings() {
            return Map.of();
        }
    }

    /**
     * A service of a node, by its certificate. Both files may be replaced at any time: the next connection uses them.
     *
     * @param identity PEM: the private key and the certificate
     * @param authority PEM: certificates of whoever signs those of the brokers
     */
    record Certificate(Path identity, Path authority) implements Credentials {

        @Override
        public Map<String, Object> settings() {
            Map<String, Object> settings = trusting(authority);
            settings.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "SSL");
            settings.put(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, identity.toString());
            return settings;
        }
    }

    /**
     * A person or a tool of theirs, by name and password (SCRAM-SHA-512 over TLS).
     *
     * @param passwordFile holds nothing but the password; read when a client is made. Null if it was typed
     * @param typed the password, if it is in no file
     * @param authority PEM: certificates of whoever signs those of the brokers
     */
    record NameAndPassword(String user, Path passwordFile, Password typed, Path authority) implements Credentials {

        public NameAndPassword(String user, Path passwordFile, Path authority) {
            this(user, passwordFile, null, authority);
        }

        /** With a password that stays in memory. */
        public static NameAndPassword typed(String user, String password, Path authority) {
            return new NameAndPassword(user, null, new Password(password), authority);
        }

        /** @throws UncheckedIOException if the file cannot be read */
        @Override
        public Map<String, Object> settings() {
            Map<String, Object> settings = trusting(authority);
            settings.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "SASL_SSL");
            settings.put(SaslConfigs.SASL_MECHANISM, "SCRAM-SHA-512");
            // A Password, so that nobody prints it.
            settings.put(SaslConfigs.SASL_JAAS_CONFIG, new Password(
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=" + quoted(user)
                            + " password=" + quoted(password()) + ";"));
            return settings;
        }

        /** As Kafka's parser reads a string, so that no password can add an option or a login module. */
        private static String quoted(String text) {
            return '"' + text.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r") + '"';
        }

        /** @throws UncheckedIOException if the file cannot be read */
        public String password() {
            if (typed != null) {
                return typed.value();
            }
            try {
                return Files.readString(passwordFile).replace("\uFEFF", "").strip();
            } catch (IOException unreadable) {
                throw new UncheckedIOException("the password of " + user + " cannot be read from " + passwordFile, unreadable);
            }
        }
    }

    private static Map<String, Object> trusting(Path authority) {
        Map<String, Object> settings = new HashMap<>(ReloadingTls.SETTINGS);
        settings.put(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG, authority.toString());
        return settings;
    }
}
