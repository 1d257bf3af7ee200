/** The configuration of a cluster and its nodes, their addresses and ports, and the layout of their folders. */
package dev.holdfast.cluster.config;
