/** Addresses on this machine's interfaces, by what the kernel understands: no program is started for them. */
package dev.holdfast.host.network;
