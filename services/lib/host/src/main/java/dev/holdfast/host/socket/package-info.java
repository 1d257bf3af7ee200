/** Sockets that one process hands to another, for which Java has no interface. */
@NullMarked
package dev.holdfast.host.socket;

import org.jspecify.annotations.NullMarked;
