package dev.holdfast.console.login;

import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.messaging.security.Person;
import dev.holdfast.messaging.security.Role;

/** Random values and their hashes. */
final class Tokens {

    private Tokens() {}

    /** 192 bits, fit for a URL and a cookie. */
    static String random() {
        return ClusterSecrets.newPassword();
    }

    /** As the access list hashes passwords. */
    static String hash(String secret) {
        return Person.with(Role.LOOK, secret).passwordHash();
    }

    /** The token of the forms that belong to a cookie. It does not give the cookie away. */
    static String ofForms(String cookie) {
        return hash("form " + cookie);
    }
}
