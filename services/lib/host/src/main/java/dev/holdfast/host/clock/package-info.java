/** The clocks that leases and witnesses count with. */
package dev.holdfast.host.clock;
