/** Asks the process that relays the links of a cluster on one host. */
package dev.holdfast.cluster.links;
