/** What a node's disk says of its past, and the order to join anew if that disk went back. */
package dev.holdfast.heartbeat.disk;
