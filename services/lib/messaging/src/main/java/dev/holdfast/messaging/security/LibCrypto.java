package dev.holdfast.messaging.security;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.security.ProviderException;

/** ChaCha20-Poly1305 of the host's OpenSSL 3, as EVP_EncryptInit(3) describes it. A call keeps nothing, so any thread may make it. */
final class LibCrypto {
    static final int KEY_BYTES = 32;
    static final int NONCE_BYTES = 12;
    static final int TAG_BYTES = 16;

    /** No openssl.cnf, and no clean-up at the exit, when other threads may still be in the library. */
    private static final long NO_CONFIG_NO_ATEXIT = 0x80 | 0x80000;

    private static final int GET_TAG = 0x10;
    private static final int SET_TAG = 0x11;

    @SuppressWarnings("restricted")
    private static final SymbolLookup LIBRARY = SymbolLookup.libraryLookup("libcrypto.so.3", Arena.global());

    private static final MethodHandle NEW = function("EVP_CIPHER_CTX_new", FunctionDescriptor.of(ADDRESS));
    private static final MethodHandle FREE = function("EVP_CIPHER_CTX_free", FunctionDescriptor.ofVoid(ADDRESS));
    private static final MethodHandle INIT = function(
            "EVP_CipherInit_ex2",
            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT, ADDRESS));
    private static final MethodHandle UPDATE =
            function("EVP_CipherUpdate", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT));
    private static final MethodHandle FINAL =
            function("EVP_CipherFinal_ex", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS));
    private static final MethodHandle CONTROL =
            function("EVP_CIPHER_CTX_ctrl", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));
    private static final MemorySegment CIPHER = fetch();

    /** What a message is sealed with. */
    record Secret(byte[] key, byte[] nonce, byte[] associated) {}

    private LibCrypto() {}

    /** Writes the message, and its tag behind it. The two segments are apart, or begin at the same place. */
    static void seal(Secret secret, MemorySegment plain, MemorySegment sealed) {
        long bytes = plain.byteSize();
        require(run(secret, 1, plain, sealed.asSlice(0, bytes), sealed.asSlice(bytes, TAG_BYTES)));
    }

    /** Returns whether the tag behind the message is right. If not, what was written must not be used. */
    static boolean open(Secret secret, MemorySegment sealed, MemorySegment plain) {
        long bytes = sealed.byteSize() - TAG_BYTES;
        return run(secret, 0, sealed.asSlice(0, bytes), plain.asSlice(0, bytes), sealed.asSlice(bytes));
    }

    private static boolean run(Secret secret, int encrypts, MemorySegment in, MemorySegment out, MemorySegment tag) {
        require(secret.key().length == KEY_BYTES && secret.nonce().length == NONCE_BYTES);
        try {
            MemorySegment context = (MemorySegment) NEW.invokeExact();
            require(context.address() != 0);
            try {
                MemorySegment key = MemorySegment.ofArray(secret.key());
                MemorySegment nonce = MemorySegment.ofArray(secret.nonce());
                require((int) INIT.invokeExact(context, CIPHER, key, nonce, encrypts, MemorySegment.NULL) == 1);
                update(context, MemorySegment.ofArray(secret.associated()), MemorySegment.NULL);
                update(context, in, out);
                require(encrypts == 1 || (int) CONTROL.invokeExact(context, SET_TAG, TAG_BYTES, tag) == 1);
                // A stream cipher writes nothing more here.
                return (int) FINAL.invokeExact(context, out, MemorySegment.ofArray(new int[1])) == 1
                        && (encrypts == 0 || (int) CONTROL.invokeExact(context, GET_TAG, TAG_BYTES, tag) == 1);
            } finally {
                FREE.invokeExact(context);
            }
        } catch (RuntimeException | Error own) {
            throw own;
        } catch (Throwable impossible) {
            throw new ProviderException(impossible);
        }
    }

    private static void update(MemorySegment context, MemorySegment in, MemorySegment out) throws Throwable {
        int bytes = (int) in.byteSize();
        require(bytes == 0
                || (int) UPDATE.invokeExact(context, out, MemorySegment.ofArray(new int[1]), in, bytes) == 1);
    }

    private static MemorySegment fetch() {
        MethodHandle start = function("OPENSSL_init_crypto", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, ADDRESS));
        MethodHandle fetch = function("EVP_CIPHER_fetch", FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS, ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            require((int) start.invokeExact(NO_CONFIG_NO_ATEXIT, MemorySegment.NULL) == 1);
            MemorySegment name = arena.allocateFrom("ChaCha20-Poly1305");
            MemorySegment cipher = (MemorySegment) fetch.invokeExact(MemorySegment.NULL, name, MemorySegment.NULL);
            require(cipher.address() != 0);
            return cipher;
        } catch (Throwable unusable) {
            throw new ProviderException(unusable);
        }
    }

    /** Each works on Java's own arrays, and is over in microseconds. */
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        return Linker.nativeLinker()
                .downcallHandle(LIBRARY.findOrThrow(name), descriptor, Linker.Option.critical(true));
    }

    private static void require(boolean succeeded) {
        if (!succeeded) {
            throw new ProviderException("OpenSSL's ChaCha20-Poly1305 has failed");
        }
    }
}
