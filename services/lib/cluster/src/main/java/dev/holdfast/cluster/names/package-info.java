/** Resolves the host names of nodes, which no name server knows. */
package dev.holdfast.cluster.names;
