/**
 * Describes a cluster as its folder does: nodes, addresses, names and keys. In go {@code cluster.yaml},
 * {@code node.yaml} and the files of the security folders. Out come validated configuration, paths, host names,
 * certificates and the credentials with which nodes and commands connect.
 */
package dev.holdfast.cluster;
