package dev.holdfast.messaging.security;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.NoSuchPaddingException;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.IvParameterSpec;

/** {@link LibCrypto} as a cipher of Java. It takes one message after each init, so that no nonce serves twice by mistake. */
final class OpenSslCipher extends CipherSpi {
    private static final byte[] NOTHING = {};

    private final ByteArrayOutputStream associated = new ByteArrayOutputStream();
    /** The beginning of a message that comes in parts. */
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

    private boolean encrypts;
    private boolean isReady;
    private byte[] key = NOTHING;
    private byte[] nonce = NOTHING;

    @Override
    protected void engineInit(int mode, Key given, AlgorithmParameterSpec parameters, SecureRandom unused)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        isReady = false;
        byte[] bytes = given.getEncoded();
        if (bytes == null || bytes.length != LibCrypto.KEY_BYTES) {
            throw new InvalidKeyException("the key must have 256 bits");
        }
        if (!(parameters instanceof IvParameterSpec iv) || iv.getIV().length != LibCrypto.NONCE_BYTES) {
            throw new InvalidAlgorithmParameterException("a nonce of 96 bits is needed");
        }
        if (mode != Cipher.ENCRYPT_MODE && mode != Cipher.DECRYPT_MODE) {
            throw new InvalidAlgorithmParameterException("it wraps no keys");
        }
        encrypts = mode == Cipher.ENCRYPT_MODE;
        key = bytes;
        nonce = iv.getIV();
        associated.reset();
        pending.reset();
        isReady = true;
    }

    /** Refused, so that Java goes on to its own cipher. */
    @Override
    protected void engineInit(int mode, Key given, SecureRandom unused) throws InvalidKeyException {
        throw new InvalidKeyException("a nonce is needed");
    }

    @Override
    protected void engineInit(int mode, Key given, AlgorithmParameters parameters, SecureRandom unused)
            throws InvalidAlgorithmParameterException {
        throw new InvalidAlgorithmParameterException("the nonce must be an IvParameterSpec");
    }

    @Override
    protected void engineUpdateAAD(byte[] input, int from, int length) {
        associated.write(input, from, length);
    }

    @Override
    protected void engineUpdateAAD(ByteBuffer input) {
        byte[] bytes = new byte[input.remaining()];
        input.get(bytes);
        associated.writeBytes(bytes);
    }

    @Override
    protected byte[] engineUpdate(byte[] input, int from, int length) {
        pending.write(input, from, length);
        return NOTHING;
    }

    @Override
    protected int engineUpdate(byte[] input, int from, int length, byte[] output, int to) {
        return engineUpdate(input, from, length).length;
    }

    @Override
    protected byte[] engineDoFinal(byte[] input, int from, int length) throws AEADBadTagException {
        byte[] output = new byte[engineGetOutputSize(length)];
        finish(message(input, from, length, false), MemorySegment.ofArray(output));
        return output;
    }

    @Override
    protected int engineDoFinal(byte[] input, int from, int length, byte[] output, int to)
            throws ShortBufferException, AEADBadTagException {
        int bytes = engineGetOutputSize(length);
        if (output.length - to < bytes) {
            throw new ShortBufferException(bytes + " bytes are needed");
        }
        // OpenSSL works in place, but not on ranges that overlap in part.
        finish(
                message(input, from, length, input == output && from != to),
                MemorySegment.ofArray(output).asSlice(to, bytes));
        return bytes;
    }

    private MemorySegment message(byte[] input, int from, int length, boolean needsCopy) {
        byte[] last = input == null ? NOTHING : input;
        if (pending.size() == 0 && !needsCopy) {
            return MemorySegment.ofArray(last).asSlice(from, length);
        }
        pending.write(last, from, length);
        return MemorySegment.ofArray(pending.toByteArray());
    }

    private void finish(MemorySegment message, MemorySegment output) throws AEADBadTagException {
        if (!isReady) {
            throw new IllegalStateException("each message needs its own init");
        }
        isReady = false;
        LibCrypto.Secret secret = new LibCrypto.Secret(key, nonce, associated.toByteArray());
        if (encrypts) {
            LibCrypto.seal(secret, message, output);
        } else if (message.byteSize() < LibCrypto.TAG_BYTES || !LibCrypto.open(secret, message, output)) {
            output.fill((byte) 0);
            throw new AEADBadTagException("the message's tag is wrong");
        }
    }

    @Override
    protected int engineGetOutputSize(int length) {
        return Math.max(0, pending.size() + length + (encrypts ? LibCrypto.TAG_BYTES : -LibCrypto.TAG_BYTES));
    }

    @Override
    protected int engineGetKeySize(Key given) {
        return LibCrypto.KEY_BYTES * Byte.SIZE;
    }

    @Override
    protected int engineGetBlockSize() {
        return 0;
    }

    @Override
    protected byte[] engineGetIV() {
        return nonce.clone();
    }

    @Override
    protected AlgorithmParameters engineGetParameters() {
        return null;
    }

    @Override
    protected void engineSetMode(String mode) throws NoSuchAlgorithmException {
        throw new NoSuchAlgorithmException("it has no modes");
    }

    @Override
    protected void engineSetPadding(String padding) throws NoSuchPaddingException {
        throw new NoSuchPaddingException("it has no padding");
    }
}
