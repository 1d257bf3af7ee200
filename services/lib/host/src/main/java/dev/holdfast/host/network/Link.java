package dev.holdfast.host.network;

/**
 * A network interface.
 *
 * @param index the kernel's number for it
 * @param up whether it is switched on
 * @param ethernet whether machines on it find each other by ARP
 * @param hardware its hardware address; empty if it has none
 * @param mtu its largest packet, in bytes
 * @param master the index of the bridge or bond that it is a port of; 0 for none
 */
record Link(int index, boolean up, boolean ethernet, byte[] hardware, int mtu, int master) {}
