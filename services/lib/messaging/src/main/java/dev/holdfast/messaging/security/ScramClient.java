package dev.holdfast.messaging.security;

import dev.holdfast.messaging.security.SaltedPasswords.Salted;
import java.io.IOException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;

/**
 * The client's side of one SCRAM-SHA-512 login (RFC 5802). Messages and arithmetic are Kafka's. Unlike Kafka's client, it
 * takes the salted password from {@link SaltedPasswords}.
 *
 * <p>New, Greeted, Proved, Complete: each challenge leads to the next state, or to Failed, which is final.
 */
final class ScramClient implements SaslClient {

    static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_512;

    private final CallbackHandler login;
    private final ScramFormatter formatter;
    private final SaltedPasswords passwords;
    private State state = new State.New();

    private sealed interface State {
        record New() implements State {}

        record Greeted(ClientFirstMessage greeting) implements State {}

        record Proved(Salted salted, byte[] expectedSignature) implements State {}

        record Complete() implements State {}

        record Failed() implements State {}
    }

    ScramClient(CallbackHandler login, ScramFormatter formatter, SaltedPasswords passwords) {
        this.login = login;
        this.formatter = formatter;
        this.passwords = passwords;
    }

    @Override
    public byte[] evaluateChallenge(byte[] challenge) throws SaslException {
        State before = state;
        // Stays so if the step throws.
        state = new State.Failed();
        try {
            return switch (before) {
                case State.New _ -> greet(challenge);
                case State.Greeted greeted -> prove(greeted.greeting(), new ServerFirstMessage(challenge));
                case State.Proved proved -> verify(proved, new ServerFinalMessage(challenge));
                case State.Complete _, State.Failed _ -> throw new SaslException("the SCRAM login has already ended");
            };
        } catch (InvalidKeyException unusable) {
            throw new SaslException("the password cannot be used for SCRAM", unusable);
        }
    }

    private byte[] greet(byte[] challenge) throws SaslException {
        if (challenge != null && challenge.length > 0) {
            throw new SaslException("the broker sent a SCRAM message before the client did");
        }
        NameCallback user = ask(new NameCallback("user"));
        ClientFirstMessage greeting = new ClientFirstMessage(
                ScramFormatter.saslName(user.getName()),
                formatter.secureRandomString(),
                ask(new ScramExtensionsCallback()).extensions());
        state = new State.Greeted(greeting);
        return greeting.toBytes();
    }

    private byte[] prove(ClientFirstMessage greeting, ServerFirstMessage offer)
            throws SaslException, InvalidKeyException {
        if (!offer.nonce().startsWith(greeting.nonce())) {
            throw new SaslException("the broker's SCRAM nonce belongs to another login");
        }
        if (offer.iterations() < MECHANISM.minIterations()) {
            throw new SaslException("the broker asks for " + offer.iterations() + " SCRAM iterations; the minimum is "
                    + MECHANISM.minIterations());
        }
        String password =
                new String(ask(new PasswordCallback("password", false)).getPassword());
        Salted salted = passwords.of(formatter, password, offer.salt(), offer.iterations());
        ClientFinalMessage answer = new ClientFinalMessage(ScramFormatter.toBytes(greeting.gs2Header()), offer.nonce());
        answer.proof(formatter.clientProof(salted.value(), greeting, offer, answer));
        state = new State.Proved(
                salted, formatter.serverSignature(formatter.serverKey(salted.value()), greeting, offer, answer));
        return answer.toBytes();
    }

    /** Returns null: there is nothing more to send. */
    private byte[] verify(State.Proved proved, ServerFinalMessage verdict) throws SaslException {
        if (verdict.error() != null) {
            throw new SaslException("the broker refused the SCRAM login: " + verdict.error());
        }
        if (!MessageDigest.isEqual(proved.expectedSignature(), verdict.serverSignature())) {
            throw new SaslException("the broker's SCRAM signature is wrong: it does not know this password");
        }
        passwords.confirm(proved.salted());
        state = new State.Complete();
        return null;
    }

    private <C extends Callback> C ask(C question) throws SaslException {
        try {
            login.handle(new Callback[] {question});
            return question;
        } catch (IOException | UnsupportedCallbackException missing) {
            throw new SaslException("the SCRAM login has no user name or no password", missing);
        }
    }

    @Override
    public String getMechanismName() {
        return MECHANISM.mechanismName();
    }

    @Override
    public boolean hasInitialResponse() {
        return true;
    }

    @Override
    public boolean isComplete() {
        return state instanceof State.Complete;
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) {
        throw new IllegalStateException("SCRAM has no security layer");
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) {
        throw new IllegalStateException("SCRAM has no security layer");
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        if (!isComplete()) {
            throw new IllegalStateException("the SCRAM login is not complete");
        }
        return null;
    }

    @Override
    public void dispose() {
        // The salted password is shared with later logins, and nothing else is held.
    }
}
