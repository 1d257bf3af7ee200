/** Finds the cluster's files and the nodes on this machine. */
package dev.holdfast.operations.local;
