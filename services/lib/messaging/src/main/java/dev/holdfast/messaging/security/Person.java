package dev.holdfast.messaging.security;

import java.nio.charset.StandardCharsets;

/**
 * Somebody with a name of their own.
 *
 * @param passwordHash SHA-256, hex. A password is 192 random bits, so its hash is no secret and needs no salt
 */
public record Person(Role role, String passwordHash) {

    public static Person with(Role role, String password) {
        return new Person(role, hash(password));
    }

    public boolean hasPassword(String password) {
        return passwordHash.equals(hash(password));
    }

    private static String hash(String password) {
        return Sha256.hex(password.getBytes(StandardCharsets.UTF_8));
    }
}
