package dev.holdfast.core.promise;

import java.util.List;

/**
 * What other guards need to reach a guard.
 *
 * @param key its public key, which is new at each of its starts: X25519, X.509 encoding, base64
 * @param addresses the IPv4 addresses of its host, beside the node's own
 */
public record GuardContact(String key, List<String> addresses) {
    public GuardContact {
        addresses = List.copyOf(addresses);
    }
}
