/** BMCs for the nodes of a cluster on this host, so that real fence agents have something to switch. */
package dev.holdfast.lab.power;
