package dev.holdfast.replication.transfer;

/** What an owner may say first. */
sealed interface Opening permits Hello, Tunnel.Request {

    /** Who speaks to whom about which guest. */
    Hello hello();
}
